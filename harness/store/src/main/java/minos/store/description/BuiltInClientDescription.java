package minos.store.description;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.ClusterFailed;
import minos.host.cluster.ServerLocation;
import minos.store.driver.DriverSettings;
import minos.store.driver.StoreDriver;
import minos.store.driver.StoreProtocol;
import minos.store.request.Placeholders;
import minos.store.request.TextTemplate;
import minos.time.Time;

/**
 * The built-in client that a store description selects.
 *
 * @param location the file and line that name the protocol, for error messages
 * @param address the template for a server's address
 * @param user empty if the store needs no login
 * @param operations the operations that the store supports; empty for all operations of the
 *     protocol
 */
public record BuiltInClientDescription(
    String location,
    StoreProtocol protocol,
    TextTemplate address,
    String user,
    String password,
    Set<String> operations) {

  /** Whether the store has the operation with this name for this kind of object. */
  boolean supports(String object, String name) {
    return protocol.supports(object, name) && (operations.isEmpty() || operations.contains(name));
  }

  /**
   * Checks that the client can be used on this machine.
   *
   * @throws ClusterFailed naming what is missing, such as a JDBC driver
   */
  public void requireAvailable() throws ClusterFailed {
    Map<String, String> exampleValues = new HashMap<>();
    address.placeholders().forEach(name -> exampleValues.put(name, exampleValue(name)));
    Optional<String> obstacle = protocol.addressProblem(address.fill(exampleValues));
    if (obstacle.isPresent()) {
      throw new ClusterFailed(location + ": " + obstacle.get());
    }
  }

  /** A dummy host, port, or both (as for {@code {client.all}}), to make the address parsable. */
  private static String exampleValue(String placeholder) {
    if (placeholder.endsWith(Placeholders.ALL_SUFFIX)) {
      return "127.0.0.1:1";
    }
    return placeholder.matches("address|ip") ? "127.0.0.1" : "1";
  }

  /**
   * Creates a driver for the given servers.
   *
   * @param prefix the prefix of the run's keys, see {@link DriverSettings}
   */
  public StoreDriver createDriver(
      ClusterPlaceholders cluster, List<ServerLocation> servers, String prefix, Time time) {
    StoreDescription store = cluster.store();
    List<DriverSettings.Server> driverServers =
        servers.stream()
            .map(server -> {
              var values = cluster.valuesForClient(server.node(), List.of(address)).asStrings();
              return new DriverSettings.Server(server.node(), address.fill(values));
            })
            .toList();
    Map<String, String> kept = servers.getFirst().keptValues();
    return protocol.driver(
        new DriverSettings(
            driverServers,
            new TextTemplate(user).fillPartially(kept).text(),
            new TextTemplate(password).fillPartially(kept).text(),
            store.isolation(),
            store.clients().connection(),
            prefix),
        time);
  }
}
