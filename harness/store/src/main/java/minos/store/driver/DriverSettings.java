package minos.store.driver;

import java.time.Duration;
import java.util.List;
import minos.check.anomaly.Isolation;
import minos.store.http.ConnectionSettings;

/**
 * The connection settings of a driver.
 *
 * @param servers in the order of the nodes
 * @param user empty if the store asks for none
 * @param isolation level at which transactions run
 * @param prefix of all keys and tables, if the store has other data, too; else empty
 */
public record DriverSettings(
    List<Server> servers,
    String user,
    String password,
    Isolation isolation,
    ConnectionSettings connection,
    String prefix) {
  Duration timeout() {
    return connection.timeout().orElse(Duration.ofSeconds(2));
  }

  /**
   * @param node its name
   * @param address as the protocol writes it, such as {@code 127.0.0.1:6379}
   */
  public record Server(String node, String address) {}
}
