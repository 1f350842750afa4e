package minos.store.description;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import minos.check.anomaly.Isolation;
import minos.cluster.Secrets;
import minos.cluster.ServerLogFormat;
import minos.store.compose.ComposeService;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.StoreOperation;

/**
 * Describes a store: how to start its servers, and how to read and write.
 *
 * @param file path of the description, as the user gave it
 * @param text the whole file
 * @param name name of the store in reports
 * @param versions how to start the servers of each version
 * @param services of a compose file, one for each node; empty without such a file
 * @param otherServices names of those that are no nodes, and are not started
 * @param calls requests by operation; empty if a client program sends them
 * @param client client program for the operations, if there is one
 * @param driver client of Minos for the store's protocol, if the file names one
 * @param ready request that succeeds once a server is ready (default: its ports accept connections)
 * @param leads request that succeeds on the leader; empty if the store cannot tell
 * @param members requests that change the members; empty if unknown
 * @param promises what the store is checked for
 * @param faults faults that the store defines itself, by name
 * @param takeover how long clients may wait for answers after the leader was lost
 * @param logFormat where the servers' logs state their term, role and commit index
 * @param secrets passwords and tokens that the file has or refers to
 */
public record StoreDescription(
    String file,
    String text,
    String name,
    StoreVersions versions,
    List<ComposeService> services,
    List<String> otherServices,
    Map<StoreOperation, RequestDescription> calls,
    Optional<ClientProgramDescription> client,
    Optional<BuiltInClientDescription> driver,
    Optional<RequestDescription> ready,
    Optional<RequestDescription> leads,
    Optional<MembershipRequests> members,
    Promises promises,
    Map<String, FaultCommand> faults,
    Duration takeover,
    Optional<ServerLogFormat> logFormat,
    Secrets secrets) {

  public Isolation isolation() {
    return promises.isolation();
  }

  /** How to start a server, in the version that the first server has at the beginning of a run. */
  public ServerDescription server() {
    return versions.initial(1).server();
  }

  /** Whether its servers form a cluster: something tells them about one another. */
  public boolean hasPeers() {
    return server().hasPeers()
        || services.size() > 1
        || ready.stream().anyMatch(call -> call.request().contains(Placeholders.MEMBERS));
  }

  /** The image of the first server; empty if the servers run only as processes. */
  public Optional<StoreImage> image() {
    return versions.initial(1).image();
  }

  /** The file and the line of a key, for messages. */
  public String place(String key) {
    List<String> lines = text.lines().toList();
    return IntStream.range(0, lines.size())
        .filter(i -> lines.get(i).startsWith(key + ":"))
        .mapToObj(i -> file + ":" + (i + 1))
        .findFirst()
        .orElse(file);
  }

  /** The file and the line that define what a server runs, for messages. */
  public String placeOfServer() {
    return server().command().isEmpty() ? image().orElseThrow().place() : place("command");
  }

  /** A copy that uses another image. */
  public StoreDescription inImage(String other) {
    StoreImage chosen = new StoreImage(other, Optional.empty(), "--image " + other);
    return new StoreDescription(
        file,
        text,
        name,
        versions.inImage(chosen),
        services,
        otherServices,
        calls,
        client,
        driver,
        ready,
        leads,
        members,
        promises,
        faults,
        takeover,
        logFormat,
        secrets);
  }

  public Set<StoreOperation> operations() {
    return driver
        .map(BuiltInClientDescription::operations)
        .or(() -> client.map(ClientProgramDescription::operations))
        .orElse(calls.keySet());
  }

  /** Whether its clients can pipeline; a client program can, since each operation has an id. */
  public boolean pipelinesRequests() {
    return client.isPresent() || driver.filter(it -> it.protocol().pipelinesRequests()).isPresent();
  }

  /** The workloads whose operations the clients support. */
  public List<String> workloads() {
    return driver
        .map(BuiltInClientDescription::workloads)
        .orElseGet(() -> StoreOperation.workloads(operations()));
  }
}
