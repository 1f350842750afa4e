package minos.store.adapter;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import minos.cluster.FaultNotInjected;
import minos.cluster.LogLineState;
import minos.cluster.Node;
import minos.cluster.ServerLogFormat;
import minos.cluster.StoreEvent;
import minos.text.KeywordFilter;

/**
 * Reads the output of the servers while they write it: who leads, who votes, and the lines that the
 * description names.
 */
final class ServerOutputWatch implements LeaderWatch.Question {
  private static final Predicate<String> VOTE = new KeywordFilter("vote", "voting", "candidate");

  private final Optional<ServerLogFormat> format;
  private final Predicate<String> mayHaveState;
  private final Predicate<String> isTrigger;
  private final List<Node> nodes;

  /** The term that each server leads, according to its latest line about its role. */
  private final Map<String, Long> terms = new ConcurrentHashMap<>();

  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private volatile Consumer<StoreEvent> listener = event -> {};
  private volatile BiConsumer<String, String> reader = (node, line) -> {};

  /**
   * @param triggers lines that faults should follow
   */
  ServerOutputWatch(Optional<ServerLogFormat> format, List<Pattern> triggers, List<Node> nodes) {
    this.format = format;
    this.mayHaveState = format.map(ServerOutputWatch::candidates).orElse(line -> false);
    this.isTrigger =
        KeywordFilter.before(triggers)
            .and(line -> triggers.stream().anyMatch(trigger -> trigger.matcher(line).find()));
    this.nodes = nodes;
  }

  private static Predicate<String> candidates(ServerLogFormat format) {
    return KeywordFilter.before(format.lines()).or(line -> LogLineState.mayHaveField(format, line));
  }

  /** Whether the lines show who leads. */
  boolean hasRoles() {
    return format.filter(ServerLogFormat::hasRoles).isPresent();
  }

  /**
   * Reports events from now on; any line about the role of a server counts as {@link
   * StoreEvent.Kind#LEADER}.
   *
   * @param lines also gets each node with each of its lines
   */
  void watch(Consumer<StoreEvent> next, BiConsumer<String, String> lines) {
    listener = next;
    reader = lines;
    begin();
  }

  private void begin() {
    if (!hasBegun.getAndSet(true)) {
      nodes.forEach(node -> node.followOutput(line -> read(node.name(), line)));
    }
  }

  private void read(String node, String line) {
    Map<String, String> state =
        mayHaveState.test(line) ? LogLineState.of(format.orElseThrow(), line) : Map.of();
    String role = state.get(ServerLogFormat.ROLE);
    if (role != null && state.getOrDefault(ServerLogFormat.NODE, node).equals(node)) {
      if (format.orElseThrow().leader().matcher(role).find()) {
        terms.put(node, LogLineState.number(state, ServerLogFormat.TERM).orElse(0L));
      } else {
        terms.remove(node);
      }
      listener.accept(new StoreEvent(StoreEvent.Kind.LEADER, node));
    }
    reader.accept(node, line);
    if (VOTE.test(line)) {
      listener.accept(new StoreEvent(StoreEvent.Kind.VOTE, node));
    }
    if (isTrigger.test(line)) {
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
