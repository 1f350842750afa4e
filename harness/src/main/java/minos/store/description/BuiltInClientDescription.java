package minos.store.description;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.check.anomaly.Isolation;
import minos.cluster.ClusterFailed;
import minos.host.cluster.ServerLocation;
import minos.store.driver.DriverSettings;
import minos.store.driver.StoreDriver;
import minos.store.driver.StoreProtocol;
import minos.store.request.Placeholders;
import minos.store.request.StoreOperation;
import minos.store.request.TextTemplate;
import minos.time.Time;

/**
 * The built-in clients of Minos that a store description selects.
 *
 * @param place file and line that name the protocol, for error messages
 * @param address of a server
 * @param user empty if the store asks for none
 * @param operations that the store supports
 */
public record BuiltInClientDescription(
    String place,
    StoreProtocol protocol,
    TextTemplate address,
    String user,
    String password,
    Set<StoreOperation> operations) {

  /** The workloads of the protocol that need only the given operations. */
  public List<String> workloads() {
    return StoreOperation.workloads(operations).stream()
        .filter(protocol.workloads()::contains)
        .toList();
  }

  /**
   * @throws ClusterFailed with what is missing on this machine, such as a JDBC driver
   */
  public void requireAvailable() throws ClusterFailed {
    Map<String, String> example = new HashMap<>();
    address.placeholders().forEach(name -> example.put(name, "1"));
    example.replace("address", "127.0.0.1");
    Optional<String> obstacle = protocol.obstacle(address.fill(example));
    if (obstacle.isPresent()) {
      throw new ClusterFailed(place + ": " + obstacle.get());
    }
  }

  public StoreDriver connect(List<ServerLocation> servers, Isolation isolation, Time time) {
    return protocol.driver(
        new DriverSettings(
            servers.stream()
                .map(server ->
                    new DriverSettings.Server(
                        server.node(),
                        address.fill(Placeholders.ofClient(server, List.of(address)))))
                .toList(),
            user,
            password,
            isolation),
        time);
  }
}
