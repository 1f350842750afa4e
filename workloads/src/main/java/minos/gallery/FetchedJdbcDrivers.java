package minos.gallery;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Registers JDBC drivers that were fetched after Minos started. */
final class FetchedJdbcDrivers {
  private FetchedJdbcDrivers() {}

  /**
   * Registers the drivers in the jars of a folder.
   *
   * @param folder may be missing
   */
  static void register(Path folder) throws IOException, SQLException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    List<URL> jars = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
        jars.add(jar.toUri().toURL());
      }
    }
    // Never closed, since the drivers are used until exit. The parent loader provides SLF4J,
    // without which drivers log to the terminal.
    URLClassLoader loader =
        new URLClassLoader(jars.toArray(URL[]::new), FetchedJdbcDrivers.class.getClassLoader());
    for (Driver driver : ServiceLoader.load(Driver.class, loader)) {
      DriverManager.registerDriver(new Delegate(driver));
    }
  }

  /** Wraps a driver, because {@link DriverManager} rejects drivers from other class loaders. */
  private record Delegate(Driver driver) implements Driver {
    @Override
    public @Nullable Connection connect(String url, Properties info) throws SQLException {
      return driver.connect(url, info);
    }

    @Override
    public boolean acceptsURL(String url) throws SQLException {
      return driver.acceptsURL(url);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) throws SQLException {
      return driver.getPropertyInfo(url, info);
    }

    @Override
    public int getMajorVersion() {
      return driver.getMajorVersion();
    }

    @Override
    public int getMinorVersion() {
      return driver.getMinorVersion();
    }

    @Override
    public boolean jdbcCompliant() {
      return driver.jdbcCompliant();
    }

    @Override
    public Logger getParentLogger() {
      return Logger.getLogger("minos");
    }
  }
}
