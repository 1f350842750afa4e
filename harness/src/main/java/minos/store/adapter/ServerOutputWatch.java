package minos.store.adapter;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import minos.cluster.FaultNotInjected;
import minos.cluster.LogLineState;
import minos.cluster.Node;
import minos.cluster.ServerLogFormat;
import minos.cluster.StoreEvent;

/**
 * Reads the output of the servers while they write it: who leads, who votes, and the lines that the
 * description names.
 */
final class ServerOutputWatch implements LeaderWatch.Question {
  private static final Pattern VOTE = Pattern.compile("(?i)vote|voting|candidate");

  private final Optional<ServerLogFormat> format;
  private final List<Pattern> triggers;
  private final List<Node> nodes;

  /** The term that each server leads, according to its latest line about its role. */
  private final Map<String, Long> terms = new ConcurrentHashMap<>();

  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private volatile Consumer<StoreEvent> listener = event -> {};

  /**
   * @param triggers lines that faults should follow
   */
  ServerOutputWatch(Optional<ServerLogFormat> format, List<Pattern> triggers, List<Node> nodes) {
    this.format = format;
    this.triggers = triggers;
    this.nodes = nodes;
  }

  /** Whether the lines show who leads. */
  boolean hasRoles() {
    return format.filter(ServerLogFormat::hasRoles).isPresent();
  }

  /**
   * Reports events from now on; any line about the role of a server counts as {@link
   * StoreEvent.Kind#LEADER}.
   */
  void watch(Consumer<StoreEvent> next) {
    listener = next;
    begin();
  }

  private void begin() {
    if (!hasBegun.getAndSet(true)) {
      nodes.forEach(node -> node.followOutput(line -> read(node.name(), line)));
    }
  }

  private void read(String node, String line) {
    Map<String, String> state = format.map(it -> LogLineState.of(it, line)).orElse(Map.of());
    String role = state.get(ServerLogFormat.ROLE);
    if (role != null && state.getOrDefault(ServerLogFormat.NODE, node).equals(node)) {
      if (format.orElseThrow().leader().matcher(role).find()) {
        terms.put(node, LogLineState.number(state, ServerLogFormat.TERM).orElse(0L));
      } else {
        terms.remove(node);
      }
      listener.accept(new StoreEvent(StoreEvent.Kind.LEADER, node));
    }
    if (VOTE.matcher(line).find()) {
      listener.accept(new StoreEvent(StoreEvent.Kind.VOTE, node));
    }
    if (triggers.stream().anyMatch(trigger -> trigger.matcher(line).find())) {
      listener.accept(new StoreEvent(StoreEvent.Kind.LOG_LINE, node));
    }
  }

  /** For stores without the request {@code leads}. */
  @Override
  public OptionalLong term(String name) {
    begin();
    try {
      Node.State state =
          nodes.stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow().state();
      if (state.isGone()) {
        terms.remove(name);
      }
      Long term = terms.get(name);
      return state == Node.State.RUNNING && term != null
          ? OptionalLong.of(term)
          : OptionalLong.empty();
    } catch (FaultNotInjected e) {
      return OptionalLong.empty();
    }
  }
}
