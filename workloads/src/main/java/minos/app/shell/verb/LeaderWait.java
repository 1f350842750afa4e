package minos.app.shell.verb;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import minos.app.shell.cluster.ClusterStatus;
import minos.client.ServerAdminResponse.ServerStatus;
import minos.cluster.ClusterFailed;
import minos.raft.NodeId;
import minos.time.Durations;
import minos.time.Polling;

/** Finds the leader, and waits for a new one. */
final class LeaderWait {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private LeaderWait() {}

  /**
   * @throws ClusterFailed if there is no leader
   */
  static ServerStatus leader(ShellSession session) throws ClusterFailed {
    return ClusterStatus.of(session.cluster())
        .leader()
        .orElseThrow(() -> new ClusterFailed("there is no leader; see status"));
  }

  /**
   * Waits until another server is leader; returns at once if there is no majority.
   *
   * @param what what happened to the lost server: {@code is killed}
   */
  static VerbResult untilReplaced(ShellSession session, NodeId gone, String what) {
    long began = session.nanos();
    AtomicReference<ClusterStatus> last =
        new AtomicReference<>(ClusterStatus.of(session.cluster()));
    Set<NodeId> known = last.get().voters();
    Set<NodeId> voters = known.isEmpty() ? session.cluster().addresses().keySet() : known;
    int needed = voters.size() / 2 + 1;
    boolean enough = connected(last.get(), voters, gone) >= needed;
    boolean led =
        enough
            && Polling.until(
                PATIENCE,
                () -> {
                  last.set(ClusterStatus.of(session.cluster()));
                  return leaderOtherThan(gone, last.get()).isPresent();
                });
    String took = Durations.readable(session.nanos() - began);
    String now;
    if (led) {
      ServerStatus leader = leaderOtherThan(gone, last.get()).orElseThrow();
      now = leader.self() + " leads term " + leader.term() + ", after " + took;
    } else if (enough) {
      now = "no leader after " + took;
    } else {
      now =
          "no leader is possible: %d of %d voters left, %d needed"
              .formatted(connected(last.get(), voters, gone), voters.size(), needed);
    }
    return VerbResult.ok(gone + " " + what + "; " + now);
  }

  /**
   * Waits until a server follows the same leader as the others.
   *
   * @param what what happened to the server: {@code is started}
   */
  static VerbResult untilFollowed(ShellSession session, NodeId back, String what) {
    AtomicReference<String> now = new AtomicReference<>("has no leader yet");
    boolean unused =
        Polling.until(
            PATIENCE,
            () -> {
              Optional<String> following = following(back, ClusterStatus.of(session.cluster()));
              following.ifPresent(now::set);
              return following.isPresent();
            });
    return VerbResult.ok(back + " " + what + ", and " + now.get());
  }

  /** Says whom a server follows; empty unless that is the leader of the others. */
  private static Optional<String> following(NodeId server, ClusterStatus survey) {
    ServerStatus own = survey.known().get(server);
    return survey
        .leader()
        .filter(it ->
            own != null && own.term() == it.term() && own.leader().equals(Optional.of(it.self())))
        .map(it ->
            (it.self().equals(server) ? "leads" : "follows " + it.self() + " in")
                + " term "
                + it.term());
  }

  private static Optional<ServerStatus> leaderOtherThan(NodeId gone, ClusterStatus survey) {
    return survey
        .leader()
        .filter(leader -> !leader.self().equals(gone) && !leader.detached())
        .filter(leader -> isNewest(leader, survey));
  }

  /** Whether the leader has the newest term; one of an older term steps down soon. */
  private static boolean isNewest(ServerStatus leader, ClusterStatus survey) {
    return survey.known().values().stream()
        .filter(status -> !status.detached())
        .allMatch(status -> status.term() <= leader.term());
  }

  private static int connected(ClusterStatus survey, Set<NodeId> voters, NodeId gone) {
    return (int)
        survey.known().values().stream()
            .filter(status -> !status.detached() && !status.self().equals(gone))
            .filter(status -> voters.contains(status.self()))
            .count();
  }
}
