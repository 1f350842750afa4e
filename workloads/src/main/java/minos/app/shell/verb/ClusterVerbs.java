package minos.app.shell.verb;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.app.shell.cluster.ClusterStatus;
import minos.app.shell.cluster.ConnectedCluster;
import minos.app.shell.cluster.EmbeddedCluster;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.client.ServerAdminResponse.ServerStatus;
import minos.client.socket.DecodedLogEntry;
import minos.cluster.ClusterFailed;
import minos.raft.Entry;
import minos.raft.NodeId;
import minos.text.ClosestMatch;
import minos.text.TextTable;
import minos.time.Durations;

/** Commands that inspect, stop, start and disconnect servers. */
final class ClusterVerbs {
  private static final Duration ADMIN_TIMEOUT = Duration.ofSeconds(3);
  private static final int DEFAULT_LOG_ENTRIES = 20;

  private ClusterVerbs() {}

  static List<Verb> all() {
    return List.of(
        Verb.of(
            "status",
            "show the leader and the progress of each server",
            (session, arguments) -> status(session)),
        Verb.of("log [COUNT]", "show the last entries of the leader's log", ClusterVerbs::log),
        Verb.of("returnlog [COUNT]", "same as log", ClusterVerbs::log),
        Verb.of(
            "kill [NODE]",
            "kill a server (default: the leader) and wait for a new leader",
            ClusterVerbs::kill),
        Verb.of("start NODE", "start a killed server", ClusterVerbs::start),
        Verb.of("restart NODE", "kill a server and start it again", ClusterVerbs::restart),
        Verb.of(
            "detach NODE",
            "disconnect a server from all others, like a partition",
            ClusterVerbs::detach),
        Verb.of("attach NODE", "reconnect a detached server", ClusterVerbs::attach));
  }

  private static VerbResult status(ShellSession session) {
    ClusterStatus clusterStatus = ClusterStatus.query(session.cluster());
    String summary =
        clusterStatus
            .leader()
            .map(leader -> leader.self() + " leads term " + leader.term())
            .orElse("no leader");
    return new VerbResult.Ok(summary, StatusText.table(clusterStatus));
  }

  private static VerbResult log(ShellSession session, List<String> arguments)
      throws ClusterFailed, IOException {
    int count =
        arguments.isEmpty() ? DEFAULT_LOG_ENTRIES : ShellWords.parseCount(arguments.getFirst());
    ServerStatus leader = LeaderWait.currentLeader(session);
    List<String> lines = new ArrayList<>();
    lines.add(LogEntryText.header());
    long firstWantedIndex = Math.max(1, leader.log().lastIndex() - count + 1);
    long nextIndex = Math.max(leader.log().firstIndex(), firstWantedIndex);
    while (nextIndex <= leader.log().lastIndex()) {
      int remaining = (int) (leader.log().lastIndex() - nextIndex + 1);
      ServerAdminResponse response =
          sendAdminRequest(
              session, leader.self(), new ServerAdminRequest.Entries(nextIndex, remaining));
      if (!(response
              instanceof ServerAdminResponse.LogEntries(long commitIndex, List<Entry> entries))
          || entries.isEmpty()
          || entries.getFirst().index() != nextIndex) {
        throw new ClusterFailed("the log of " + leader.self() + " has just changed; try again");
      }
      for (Entry entry : entries) {
        String commitNote = entry.index() > commitIndex ? "  not committed yet" : "";
        lines.add(LogEntryText.line(DecodedLogEntry.of(entry)) + commitNote);
      }
      nextIndex = entries.getLast().index() + 1;
    }
    String snapshotNote =
        firstWantedIndex < leader.log().firstIndex()
            ? "; entries before " + leader.log().firstIndex() + " are only in the snapshot"
            : "";
    return new VerbResult.Ok("log of " + leader.self() + snapshotNote, lines);
  }

  private static VerbResult kill(ShellSession session, List<String> arguments)
      throws ClusterFailed {
    EmbeddedCluster cluster = requireEmbedded(session, "kill");
    NodeId node =
        arguments.isEmpty()
            ? LeaderWait.currentLeader(session).self()
            : requireKnownNode(session, arguments.getFirst());
    if (!cluster.runningNodes().contains(node)) {
      throw new ClusterFailed(node + " is not running");
    }
    cluster.kill(node);
    return LeaderWait.untilReplaced(session, node, "is killed");
  }

  private static VerbResult start(ShellSession session, List<String> arguments)
      throws ClusterFailed {
    EmbeddedCluster cluster = requireEmbedded(session, "start");
    NodeId node = requireKnownNode(session, arguments.getFirst());
    if (cluster.runningNodes().contains(node)) {
      throw new ClusterFailed(node + " is already running");
    }
    cluster.start(node);
    return LeaderWait.untilRejoined(session, node, "is started");
  }

  private static VerbResult restart(ShellSession session, List<String> arguments)
      throws ClusterFailed {
    EmbeddedCluster cluster = requireEmbedded(session, "restart");
    NodeId node = requireKnownNode(session, arguments.getFirst());
    cluster.kill(node);
    cluster.start(node);
    return LeaderWait.untilRejoined(session, node, "is restarted");
  }

  private static VerbResult detach(ShellSession session, List<String> arguments)
      throws ClusterFailed, IOException {
    NodeId node = requireKnownNode(session, arguments.getFirst());
    requireDone(sendAdminRequest(session, node, new ServerAdminRequest.Detach()));
    return LeaderWait.untilReplaced(session, node, "is disconnected");
  }

  private static VerbResult attach(ShellSession session, List<String> arguments)
      throws ClusterFailed, IOException {
    NodeId node = requireKnownNode(session, arguments.getFirst());
    requireDone(sendAdminRequest(session, node, new ServerAdminRequest.Attach()));
    return LeaderWait.untilRejoined(session, node, "is reconnected");
  }

  private static EmbeddedCluster requireEmbedded(ShellSession session, String verb)
      throws ClusterFailed {
    return switch (session.cluster()) {
      case EmbeddedCluster cluster -> cluster;
      case ConnectedCluster cluster ->
          throw new ClusterFailed(verb + " works only on a cluster that this shell started");
    };
  }

  /**
   * Returns the id of a server.
   *
   * @throws ClusterFailed if the cluster has no server of this name
   */
  static NodeId requireKnownNode(ShellSession session, String name) throws ClusterFailed {
    NodeId node = new NodeId(name);
    if (!session.cluster().addresses().containsKey(node)) {
      throw new ClusterFailed(
          ClosestMatch.unknownMessage(
              "node",
              name,
              session.cluster().addresses().keySet().stream().map(NodeId::name).toList()));
    }
    return node;
  }

  private static ServerAdminResponse sendAdminRequest(
      ShellSession session, NodeId node, ServerAdminRequest request) throws IOException {
    try {
      return session
          .cluster()
          .adminClient(ADMIN_TIMEOUT)
          .send(Objects.requireNonNull(session.cluster().addresses().get(node)), request);
    } catch (IOException e) {
      throw new IOException(node + ": " + e.getMessage(), e);
    }
  }

  private static void requireDone(ServerAdminResponse response) throws ClusterFailed {
    if (!(response instanceof ServerAdminResponse.Done)) {
      throw new ClusterFailed("refused: " + response);
    }
  }

  /** Formats the cluster's status as a table. */
  private static final class StatusText {
    private static final List<String> HEADER =
        List.of("node", "role", "leader", "term", "commit", "applied", "last", "");

    private StatusText() {}

    static List<String> table(ClusterStatus clusterStatus) {
      List<List<String>> rows = new ArrayList<>();
      rows.add(HEADER);
      Set<NodeId> learners = clusterStatus.learners();
      clusterStatus.statuses().forEach((node, status) -> rows.add(row(node, status, learners)));
      clusterStatus
          .errors()
          .forEach(
              (node, why) -> rows.add(List.of(node.name(), "-", "-", "-", "-", "-", "-", why)));
      return TextTable.formatRows(rows);
    }

    /**
     * The last cell marks a server that the command {@code detach} has disconnected from its peers.
     */
    private static List<String> row(NodeId node, ServerStatus status, Set<NodeId> learners) {
      return List.of(
          node.name(),
          learners.contains(node) ? "learner" : status.role().name().toLowerCase(Locale.ROOT),
          status.leader().map(NodeId::name).orElse("-"),
          "" + status.term(),
          "" + status.log().commitIndex(),
          "" + status.log().appliedIndex(),
          "" + status.log().lastIndex(),
          status.detached() ? "detached" : "");
    }
  }

  /**
   * Finds the leader, and waits for a new one. A "detached" server is one that an operator has
   * isolated from its peers.
   */
  private static final class LeaderWait {
    private LeaderWait() {}

    /**
     * Returns the status of the current leader.
     *
     * @throws ClusterFailed if there is no leader
     */
    static ServerStatus currentLeader(ShellSession session) throws ClusterFailed {
      return ClusterStatus.query(session.cluster())
          .leader()
          .orElseThrow(() -> new ClusterFailed("there is no leader; see status"));
    }

    /**
     * Waits until a server other than the lost one leads; returns at once if there is no majority.
     *
     * @param event what happened to the lost server: {@code is killed}
     */
    static VerbResult untilReplaced(ShellSession session, NodeId lostNode, String event) {
      long startNanos = session.nanos();
      ClusterStatus initialStatus = ClusterStatus.query(session.cluster());
      Set<NodeId> knownVoters = initialStatus.voters();
      Set<NodeId> voters =
          knownVoters.isEmpty() ? session.cluster().addresses().keySet() : knownVoters;
      int quorum = voters.size() / 2 + 1;
      int connectedVoters = countConnectedVoters(initialStatus, voters, lostNode);
      if (connectedVoters < quorum) {
        return VerbResult.ok(
            "%s %s; no leader is possible: %d of %d voters left, %d needed"
                .formatted(lostNode, event, connectedVoters, voters.size(), quorum));
      }
      String leaderText =
          ClusterStatus.await(
                  session.cluster(), clusterStatus -> leaderOtherThan(lostNode, clusterStatus))
              .map(leader -> leader.self() + " leads term " + leader.term() + ",")
              .orElse("no leader");
      String elapsed = Durations.readable(session.nanos() - startNanos);
      return VerbResult.ok(lostNode + " " + event + "; " + leaderText + " after " + elapsed);
    }

    /**
     * Waits until a server follows the same leader as the others.
     *
     * @param event what happened to the server: {@code is started}
     */
    static VerbResult untilRejoined(ShellSession session, NodeId server, String event) {
      String leaderText =
          ClusterStatus.await(
                  session.cluster(), clusterStatus -> describeRole(server, clusterStatus))
              .orElse("has no leader yet");
      return VerbResult.ok(server + " " + event + ", and " + leaderText);
    }

    /** Describes a server's role; empty until the server recognizes the current leader. */
    private static Optional<String> describeRole(NodeId server, ClusterStatus clusterStatus) {
      ServerStatus serverStatus = clusterStatus.statuses().get(server);
      return clusterStatus
          .leader()
          .filter(leader ->
              serverStatus != null
                  && serverStatus.term() == leader.term()
                  && serverStatus.leader().equals(Optional.of(leader.self())))
          .map(leader ->
              leader.self().equals(server)
                  ? "leads term " + leader.term()
                  : "follows " + leader.self() + " in term " + leader.term());
    }

    private static Optional<ServerStatus> leaderOtherThan(
        NodeId lostNode, ClusterStatus clusterStatus) {
      return clusterStatus
          .leader()
          .filter(leader -> !leader.self().equals(lostNode) && !leader.detached())
          .filter(leader -> hasHighestTerm(leader, clusterStatus));
    }

    /** Whether the leader has the highest term; a stale leader steps down soon. */
    private static boolean hasHighestTerm(ServerStatus leader, ClusterStatus clusterStatus) {
      return clusterStatus.statuses().values().stream()
          .filter(status -> !status.detached())
          .allMatch(status -> status.term() <= leader.term());
    }

    private static int countConnectedVoters(
        ClusterStatus clusterStatus, Set<NodeId> voters, NodeId lostNode) {
      return (int)
          clusterStatus.statuses().values().stream()
              .filter(status -> !status.detached() && !status.self().equals(lostNode))
              .filter(status -> voters.contains(status.self()))
              .count();
    }
  }
}
