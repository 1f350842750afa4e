package minos.store.driver;

import java.time.Duration;
import java.util.List;
import minos.check.anomaly.Isolation;
import minos.store.http.ConnectionSettings;

/**
 * The connection settings of a driver: one of Minos's built-in clients, such as that for Redis.
 *
 * @param servers in the order of the nodes
 * @param user empty if the store needs no login
 * @param isolation the level at which transactions run
 * @param prefix the prefix of all keys and tables if the store also holds other data; otherwise
 *     empty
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
   * A server that the driver connects to.
   *
   * @param node the node's name
   * @param address in the notation of the protocol, such as {@code 127.0.0.1:6379}
   */
  public record Server(String node, String address) {}
}
