package minos.app.shell.verb;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import minos.app.shell.cluster.ClusterStatus;
import minos.client.ServerAdminResponse.ServerStatus;
import minos.client.socket.Subscription;
import minos.cluster.ClusterFailed;
import minos.raft.NodeId;

/**
 * {@code watch}: prints log entries as soon as they are committed.
 *
 * <p>If the connection to a server is lost, it continues with another one, without gaps or
 * duplicates.
 */
final class WatchVerb {
  private final ShellSession session;
  private final long maxEntries;
  private long nextIndex;
  private long printedCount;

  private WatchVerb(ShellSession session, long from, long maxEntries) {
    this.session = session;
    this.nextIndex = from;
    this.maxEntries = maxEntries;
  }

  static Verb verb() {
    return Verb.of(
        "watch [FROM] [COUNT]",
        "print entries as they are committed, from index FROM (default: the next one); Ctrl-C to"
            + " end",
        WatchVerb::watch);
  }

  private static VerbResult watch(ShellSession session, List<String> arguments)
      throws ClusterFailed {
    boolean hasCount = arguments.size() >= 2;
    if (!session.isInteractive() && !hasCount) {
      throw new IllegalArgumentException("COUNT is required in a script: watch FROM COUNT");
    }
    ClusterStatus clusterStatus = ClusterStatus.query(session.cluster());
    if (clusterStatus.statuses().isEmpty()) {
      throw new ClusterFailed("no server answers");
    }
    long from =
        arguments.isEmpty()
            ? firstUncommittedIndex(clusterStatus)
            : ShellWords.parseNumber(arguments.get(0));
    long count = hasCount ? ShellWords.parseCount(arguments.get(1)) : Long.MAX_VALUE;
    NodeId firstServer =
        clusterStatus
            .leader()
            .map(ServerStatus::self)
            .orElseGet(() -> clusterStatus.statuses().firstKey());
    session.printLine(LogEntryText.header());
    return new WatchVerb(session, from, count).follow(firstServer);
  }

  private static long firstUncommittedIndex(ClusterStatus clusterStatus) {
    return 1
        + clusterStatus.statuses().values().stream()
            .mapToLong(status -> status.log().commitIndex())
            .max()
            .orElse(0);
  }

  private VerbResult follow(NodeId firstServer) throws ClusterFailed {
    NodeId server = firstServer;
    while (printedCount < maxEntries) {
      try (Subscription entries =
          Subscription.open(address(server), session.cluster().credentials(), nextIndex)) {
        for (; printedCount < maxEntries; printedCount++, nextIndex++) {
          session.printLine(LogEntryText.line(entries.take()));
        }
      } catch (Subscription.CompactedException e) {
        throw new ClusterFailed(String.valueOf(e.getMessage()), e);
      } catch (IOException e) {
        if (Thread.interrupted()) {
          break; // by Ctrl-C
        }
        server = failOver(server, String.valueOf(e.getMessage()));
      }
    }
    return VerbResult.ok(printedCount + " entries; the next index is " + nextIndex);
  }

  /** Picks another server after a lost connection, or the same one if no other answers. */
  private NodeId failOver(NodeId lostServer, String reason) throws ClusterFailed {
    Map<NodeId, ServerStatus> statuses = ClusterStatus.query(session.cluster()).statuses();
    NodeId nextServer =
        statuses.keySet().stream()
            .filter(node -> !node.equals(lostServer))
            .findFirst()
            .or(() -> statuses.keySet().stream().findFirst())
            .orElseThrow(
                () -> new ClusterFailed("no server answers; the next index is " + nextIndex));
    session.printLine(
        "  " + lostServer + " is lost (" + reason + "); continuing with " + nextServer);
    return nextServer;
  }

  private InetSocketAddress address(NodeId server) throws ClusterFailed {
    InetSocketAddress address = session.cluster().addresses().get(server);
    if (address == null) {
      throw new ClusterFailed("the address of " + server + " is unknown");
    }
    return address;
  }
}
