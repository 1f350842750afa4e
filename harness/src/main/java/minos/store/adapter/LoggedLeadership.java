package minos.store.adapter;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.FaultNotInjected;
import minos.cluster.LogLineState;
import minos.cluster.Node;
import minos.cluster.ServerLogFormat;

/**
 * Reads in the output of servers whether they lead, for stores without the request {@code leads}.
 */
final class LoggedLeadership implements LeaderWatch.Question {
  private final ServerLogFormat format;
  private final List<Node> nodes;

  /** The last known claim of each server, since later lines may push its line out of the output. */
  private final Map<String, OptionalLong> terms = new ConcurrentHashMap<>();

  LoggedLeadership(ServerLogFormat format, List<Node> nodes) {
    this.format = format;
    this.nodes = nodes;
  }

  @Override
  public OptionalLong term(String name) {
    Node node = nodes.stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    try {
      Node.State state = node.state();
      if (state.isGone()) {
        terms.remove(name);
      } else {
        node.output().lines().forEach(line -> read(name, LogLineState.of(format, line)));
      }
      return state == Node.State.RUNNING
          ? terms.getOrDefault(name, OptionalLong.empty())
          : OptionalLong.empty();
    } catch (FaultNotInjected e) {
      return OptionalLong.empty();
    }
  }

  private void read(String node, Map<String, String> state) {
    String role = state.get(ServerLogFormat.ROLE);
    if (role != null && state.getOrDefault(ServerLogFormat.NODE, node).equals(node)) {
      terms.put(
          node,
          format.leader().matcher(role).find()
              ? OptionalLong.of(LogLineState.number(state, ServerLogFormat.TERM).orElse(0L))
              : OptionalLong.empty());
    }
  }
}
