package minos.store.description;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.anomaly.Isolation;
import minos.cluster.Secrets;
import minos.cluster.ServerLogFormat;
import minos.store.compose.ComposeService;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;

/**
 * Describes a store: how to start its servers, and how to read and write.
 *
 * @param name name of the store in reports
 * @param versions how to start the servers of each version
 * @param promises what the store is checked for
 */
public record StoreDescription(
    Source source,
    String name,
    StoreVersions versions,
    Compose compose,
    StoreClients clients,
    Promises promises,
    Control control) {

  /**
   * @param file path of the description, as the user gave it
   * @param text the whole file
   * @param secrets passwords and tokens that the file has or refers to
   */
  public record Source(String file, String text, Secrets secrets) {
    /** The file and the line of a key, for messages. */
    public String place(String key) {
      List<String> lines = text.lines().toList();
      return IntStream.range(0, lines.size())
          .filter(i -> lines.get(i).startsWith(key + ":"))
          .mapToObj(i -> file + ":" + (i + 1))
          .findFirst()
          .orElse(file);
    }
  }

  /**
   * How Minos observes and changes the running servers.
   *
   * @param ready request that succeeds once a server is ready (default: its ports accept
   *     connections)
   * @param members requests that change the members; empty if unknown
   * @param faults faults that the store defines itself, by name
   */
  public record Control(
      Optional<RequestDescription> ready,
      Leader leader,
      Optional<MembershipRequests> members,
      Map<String, FaultCommand> faults,
      LogLines logLines) {}

  /**
   * @param services of a compose file, one for each node; empty without such a file
   * @param others names of those that are no nodes, and are not started
   */
  public record Compose(List<ComposeService> services, List<String> others) {}

  /**
   * @param request succeeds on the leader; empty if the store cannot tell
   * @param logFormat where the servers' logs state their term, role and commit index
   * @param takeover how long clients may wait for answers after the leader was lost
   */
  public record Leader(
      Optional<RequestDescription> request,
      Optional<ServerLogFormat> logFormat,
      Duration takeover) {}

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
        || compose.services().size() > 1
        || control.ready().stream().anyMatch(call -> call.request().contains(Placeholders.MEMBERS));
  }

  /** The image of the first server; empty if the servers run only as processes. */
  public Optional<StoreImage> image() {
    return versions.initial(1).image();
  }

  /** The file and the line that define what a server runs, for messages. */
  public String placeOfServer() {
    return server().program().command().isEmpty()
        ? image().orElseThrow().place()
        : source.place("command");
  }

  /** A copy that uses another image. */
  public StoreDescription inImage(String other) {
    StoreImage chosen = new StoreImage(other, Optional.empty(), "--image " + other);
    return new StoreDescription(
        source, name, versions.inImage(chosen), compose, clients, promises, control);
  }
}
