package minos.app.shell.verb;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import minos.app.shell.cluster.ClusterStatus;
import minos.client.ServerAdminResponse.ServerStatus;
import minos.raft.NodeId;
import minos.text.TextTable;

/** Formats the cluster's status as a table. */
final class StatusText {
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
        .forEach((node, why) -> rows.add(List.of(node.name(), "-", "-", "-", "-", "-", "-", why)));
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
