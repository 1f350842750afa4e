package minos.store.driver;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates a run's tables on each server before its first operation. Tolerates errors from replicas,
 * which receive the tables by replication.
 */
final class SqlTables {
  /**
   * The DDL, for databases with {@code IF NOT EXISTS}, such as PostgreSQL, MariaDB, MySQL and H2.
   */
  private static final List<String> CREATE_REQUIRED_TABLES =
      List.of(
          "CREATE TABLE IF NOT EXISTS minos_register (id BIGINT PRIMARY KEY, val BIGINT, UNIQUE"
              + " (val, id))",
          "CREATE TABLE IF NOT EXISTS minos_counter (id BIGINT PRIMARY KEY, val BIGINT)",
          "CREATE TABLE IF NOT EXISTS minos_list (id BIGINT PRIMARY KEY, val VARCHAR(10000))",
          "CREATE TABLE IF NOT EXISTS minos_set (id BIGINT, element BIGINT,"
              + " PRIMARY KEY (id, element))");

  private static final String CREATE_BALLAST_TABLE =
      "CREATE TABLE IF NOT EXISTS minos_ballast (id BIGINT PRIMARY KEY, val TEXT)";

  private static final String DEFAULT_PREFIX = "minos_";

  private final Set<String> attemptedServers = new HashSet<>();
  private final String prefix;
  private boolean requiredTablesExist;

  /**
   * Does not create any table yet.
   *
   * @param prefix the table name prefix; empty for {@code minos_}
   */
  SqlTables(String prefix) {
    this.prefix = prefix.isEmpty() ? DEFAULT_PREFIX : prefix;
  }

  /** Rewrites a statement to use this run's table names. */
  String withRunPrefix(String statement) {
    return statement.replace(DEFAULT_PREFIX, prefix);
  }

  void drop(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql :
          Stream.concat(CREATE_REQUIRED_TABLES.stream(), Stream.of(CREATE_BALLAST_TABLE))
              .toList()) {
        String dropTable =
            sql.replaceFirst("CREATE TABLE IF NOT EXISTS (\\w+).*", "DROP TABLE IF EXISTS $1");
        boolean ignored = statement.execute(withRunPrefix(dropTable));
      }
    }
  }

  /**
   * Creates the tables; one client at a time, because concurrent statements for the same table fail
   * in some databases.
   */
  synchronized void createOnceOn(Connection connection, String server) throws SQLException {
    if (attemptedServers.contains(server)) {
      return;
    }
    try (Statement statement = connection.createStatement()) {
      String product = connection.getMetaData().getDatabaseProductName();
      boolean isSqlServer = product.contains("SQL Server");
      for (String sql : CREATE_REQUIRED_TABLES) {
        boolean ignored = statement.execute(withRunPrefix(isSqlServer ? forSqlServer(sql) : sql));
      }
      requiredTablesExist = true;
      // The table for ballast (background data) comes last, since creating it may fail: no other
      // table needs the type TEXT.
      String ballastSql =
          product.matches("MySQL|MariaDB")
              ? CREATE_BALLAST_TABLE.replace("TEXT", "MEDIUMTEXT")
              : CREATE_BALLAST_TABLE;
      boolean ignored =
          statement.execute(withRunPrefix(isSqlServer ? forSqlServer(ballastSql) : ballastSql));
    } catch (SQLException e) {
      // Ignore the error if this or an earlier server has created the required tables.
      if (!requiredTablesExist) {
        throw e;
      }
    }
    attemptedServers.add(server);
  }

  /**
   * Adapts a statement to SQL Server, which has no {@code IF NOT EXISTS} and no declared string
   * lengths above 8,000.
   */
  static String forSqlServer(String statement) {
    return statement
        .replaceFirst(
            "CREATE TABLE IF NOT EXISTS (\\w+)", "IF OBJECT_ID('$1') IS NULL CREATE TABLE $1")
        .replaceFirst("VARCHAR\\(10000\\)|TEXT", "VARCHAR(MAX)");
  }
}
