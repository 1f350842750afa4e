package minos.store.driver;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import minos.time.Time;

/** The protocols for which Minos has a built-in client. */
public enum StoreProtocol {
  REDIS(
      "\"{address}:{client}\"",
      "read-write register cas-register key-value set counter list-append queue txn-list-append"
          + " txn-rw-register"),
  JDBC(
      "jdbc:postgresql://{address}:{client}/postgres",
      "read-write register cas-register key-value set counter list-append txn-list-append"
          + " txn-rw-register"),
  ETCD("http://{address}:{client}", "read-write register cas-register key-value set");

  private final String example;
  private final String workloads;

  /**
   * @param example the address of a server in a store description
   * @param workloads separated by spaces
   */
  StoreProtocol(String example, String workloads) {
    this.example = example;
    this.workloads = workloads;
  }

  public String example() {
    return example;
  }

  /** The workloads that the client supports. */
  public List<String> workloads() {
    return List.of(workloads.split(" ", -1));
  }

  /** Whether the client sends requests on a connection before earlier ones were answered. */
  public boolean pipelinesRequests() {
    return this == REDIS;
  }

  /** The name in store descriptions. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static List<String> labels() {
    return Arrays.stream(values()).map(StoreProtocol::label).toList();
  }

  public static Optional<StoreProtocol> named(String label) {
    return Arrays.stream(values()).filter(one -> one.label().equals(label)).findFirst();
  }

  /**
   * Why the client cannot connect to an address, in one line; empty if it can. Sends nothing.
   *
   * @param address as in {@link DriverSettings.Server}
   */
  public Optional<String> obstacle(String address) {
    try {
      switch (this) {
        case REDIS -> {
          var ignored = RedisConnection.address(address);
        }
        case JDBC -> {
          var ignored = DriverManager.getDriver(address);
        }
        case ETCD -> {
          if (!address.matches("https?://[^/]+")) {
            return Optional.of("'" + address + "' is not an address such as http://127.0.0.1:2379");
          }
        }
      }
      return Optional.empty();
    } catch (SQLException e) {
      return Optional.of(
          "no JDBC driver for '%s'; add its jar to the environment variable MINOS_CP"
              .formatted(address));
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Creates a driver; it does not connect before its clients do. */
  public StoreDriver driver(DriverSettings settings, Time time) {
    return switch (this) {
      case REDIS ->
          StoreDriver.blocking(
              settings,
              server -> RedisConnection.open(server, settings.user(), settings.password()),
              time);
      case JDBC -> {
        SqlTables tables = new SqlTables();
        yield StoreDriver.blocking(
            settings, server -> SqlConnection.open(server, settings, tables), time);
      }
      case ETCD -> {
        EtcdGateway gateway = new EtcdGateway(settings.user(), settings.password());
        yield new StoreDriver(
            process -> new EtcdClient(gateway, settings.servers(), process, time), gateway::close);
      }
    };
  }
}
