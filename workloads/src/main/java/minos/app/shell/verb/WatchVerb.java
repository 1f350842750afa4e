package minos.app.shell.verb;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import minos.app.shell.cluster.ClusterStatus;
import minos.client.ServerAdminResponse.ServerStatus;
import minos.client.socket.DecodedLogEntry;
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
  private final long count;
  private long next;
  private long printed;

  private WatchVerb(ShellSession session, long from, long count) {
    this.session = session;
    this.next = from;
    this.count = count;
  }

  static Verb verb() {
    return Verb.of(
        "watch [FROM] [COUNT]",
        "print entries as they are committed, from index FROM (default: the next one); Ctrl-C to"
            + " end",
        WatchVerb::watch);
  }

  /** An event of a subscription. */
  private sealed interface WatchEvent {
    record Committed(DecodedLogEntry entry) implements WatchEvent {}

    record Ended(Subscription.End why) implements WatchEvent {}
  }

  /** Passes events on one by one, so that none pile up if the terminal is slow. */
  private record EventQueue(BlockingQueue<WatchEvent> queue) implements Subscription.Listener {
    @Override
    public void committed(DecodedLogEntry entry) {
      put(new WatchEvent.Committed(entry));
    }

    @Override
    public void ended(Subscription.End why) {
      put(new WatchEvent.Ended(why));
    }

    private void put(WatchEvent events) {
      try {
        queue.put(events);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static VerbResult watch(ShellSession session, List<String> arguments)
      throws ClusterFailed {
    if (!session.isInteractive() && arguments.size() < 2) {
      throw new IllegalArgumentException("COUNT is required in a script: watch FROM COUNT");
    }
    ClusterStatus survey = ClusterStatus.of(session.cluster());
    if (survey.known().isEmpty()) {
      throw new ClusterFailed("no server answers");
    }
    long from = arguments.isEmpty() ? next(survey) : ShellWords.number(arguments.get(0));
    long count = arguments.size() < 2 ? Long.MAX_VALUE : ShellWords.count(arguments.get(1));
    NodeId first =
        survey.leader().map(ServerStatus::self).orElseGet(() -> survey.known().firstKey());
    session.say(LogEntryText.head());
    return new WatchVerb(session, from, count).follow(first);
  }

  private static long next(ClusterStatus survey) {
    return 1
        + survey.known().values().stream()
            .mapToLong(status -> status.log().commitIndex())
            .max()
            .orElse(0);
  }

  private VerbResult follow(NodeId first) throws ClusterFailed {
    NodeId server = first;
    try {
      while (printed < count) {
        BlockingQueue<WatchEvent> events = new SynchronousQueue<>();
        Subscription subscription =
            Subscription.open(
                address(server), session.cluster().credentials(), next, new EventQueue(events));
        try {
          Optional<Subscription.End> end = print(events);
          if (end.isPresent()) {
            server = after(server, end.get());
          }
        } finally {
          subscription.close();
        }
      }
    } catch (InterruptedException e) {
      // by Ctrl-C
    }
    return VerbResult.ok(printed + " entries; the next index is " + next);
  }

  /** Prints entries until the count is reached or the subscription ends. */
  private Optional<Subscription.End> print(BlockingQueue<WatchEvent> events)
      throws InterruptedException {
    while (printed < count) {
      switch (events.take()) {
        case WatchEvent.Committed(DecodedLogEntry entry) -> {
          session.say(LogEntryText.line(entry));
          next = entry.lsn() + 1;
          printed++;
        }
        case WatchEvent.Ended(Subscription.End why) -> {
          return Optional.of(why);
        }
      }
    }
    return Optional.empty();
  }

  /** The server to continue with. Fails if the next entry no longer exists. */
  private NodeId after(NodeId lost, Subscription.End why) throws ClusterFailed {
    String reason =
        switch (why) {
          case Subscription.End.Compacted(long first) ->
              throw new ClusterFailed(
                  "entry " + next + " is no longer in the log, which begins at " + first);
          case Subscription.End.TooSlow() -> "this client was too slow";
          case Subscription.End.Lost(String what) -> what;
        };
    Map<NodeId, ServerStatus> known = ClusterStatus.of(session.cluster()).known();
    NodeId other =
        known.keySet().stream()
            .filter(node -> !node.equals(lost))
            .findFirst()
            .or(() -> known.keySet().stream().findFirst())
            .orElseThrow(() -> new ClusterFailed("no server answers; the next index is " + next));
    session.say("  " + lost + " is lost (" + reason + "); continuing with " + other);
    return other;
  }

  private InetSocketAddress address(NodeId server) throws ClusterFailed {
    InetSocketAddress address = session.cluster().addresses().get(server);
    if (address == null) {
      throw new ClusterFailed("the address of " + server + " is unknown");
    }
    return address;
  }
}
