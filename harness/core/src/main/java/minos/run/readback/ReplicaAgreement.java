package minos.run.readback;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.check.Verdict;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.Depth;
import minos.run.NodeSwitches;
import minos.run.SideClient;
import minos.run.readback.ReadBackLoop.Decision;
import minos.run.readback.ReadBackLoop.Round;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Asks all nodes the same questions after the healing, each until their answers are equal. Used on
 * the run's event loop.
 */
public final class ReplicaAgreement implements ReadBackLoop.Check, AutoCloseable {

  /**
   * Nodes whose answers keep changing get this many times the patience; they may be catching up.
   */
  private static final int PATIENCES_MAX = 3;

  private final Deque<Invocation> questions;
  private final List<String> nodes;
  private final SideReaders readers;
  private final Map<String, Completion> arrived = new TreeMap<>();
  private final Time time;
  private final long patienceNanos;
  private final long endNanos;
  private long countsFromNanos;
  private boolean dropsSilent;
  private Map<String, Completion> answers = Map.of();
  private long changedNanos;
  private boolean hasSeenValue;
  private @Nullable Object lastKey;

  /** Begins at once. */
  public ReplicaAgreement(
      List<Invocation> questions,
      List<String> nodes,
      SideClient.Source source,
      Time time,
      Duration patience) {

    this.time = time;
    this.patienceNanos = patience.toNanos();
    this.changedNanos = time.nanos();
    this.endNanos = changedNanos + PATIENCES_MAX * patienceNanos;
    this.questions = new ArrayDeque<>(questions);
    this.nodes = new ArrayList<>(nodes);
    this.readers = new SideReaders(nodes.size(), source, time, this);
    readers.start(List.of());
  }

  /**
   * Counts no agreement before this time: nodes that have all restarted agree on an empty state
   * until they have replayed their logs. After it, goes on without nodes that fail, such as
   * followers that refuse all reads.
   */
  public ReplicaAgreement settlingFor(Duration wait) {
    countsFromNanos = time.nanos() + wait.toNanos();
    dropsSilent = true;
    return this;
  }

  @Override
  public Decision ended(Invocation read, Completion answer) {
    arrived.put(SideReaders.node(read), answer);
    return Decision.CONTINUE;
  }

  /** A round asks all nodes one question. */
  @Override
  public Optional<Round> nextRound() {
    Decision decision = arrived.isEmpty() ? Decision.CONTINUE : compare(new TreeMap<>(arrived));
    arrived.clear();
    if (decision == Decision.GIVE_UP || questions.isEmpty() || nodes.isEmpty()) {
      return Optional.empty();
    }
    List<Invocation> reads =
        nodes.stream().map(node -> NodeSwitches.at(node, questions.getFirst())).toList();
    return Optional.of(new Round(Generators.each(reads), decision == Decision.RETRY));
  }

  private Decision compare(Map<String, Completion> round) {
    lastKey = questions.getFirst().key();
    hasSeenValue |= round.values().stream().anyMatch(answer -> answer.value() != null);
    boolean counts = time.nanos() >= countsFromNanos;
    if (counts && dropsSilent && !states(round).isEmpty()) {
      nodes.removeAll(silent(round));
      round.keySet().retainAll(nodes);
    }
    boolean agree = counts && silent(round).isEmpty() && states(round).size() == 1;
    if (agree || !states(round).equals(states(answers))) {
      changedNanos = time.nanos();
    }
    answers = round;
    if (agree) {
      questions.removeFirst();
      return Decision.CONTINUE;
    }
    return hasStalled() || time.nanos() >= endNanos ? Decision.GIVE_UP : Decision.RETRY;
  }

  private boolean hasStalled() {
    return time.nanos() - changedNanos >= patienceNanos;
  }

  /** The nodes by their answer. */
  private static Map<String, List<String>> states(Map<String, Completion> round) {
    return round.entrySet().stream()
        .filter(answer -> answer.getValue().type() == Op.Type.OK)
        .collect(
            Collectors.groupingBy(
                answer -> Objects.toString(answer.getValue().value(), "nothing"),
                LinkedHashMap::new,
                Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
  }

  private static List<String> silent(Map<String, Completion> round) {
    return round.keySet().stream()
        .filter(node -> Objects.requireNonNull(round.get(node)).type() != Op.Type.OK)
        .toList();
  }

  public boolean isDone() {
    return readers.isDone();
  }

  public Set<String> nodes() {
    return Set.copyOf(nodes);
  }

  /** The nodes, if they have agreed on everything; else none. */
  public List<String> agreeing() {
    return questions.isEmpty() ? List.copyOf(nodes) : List.of();
  }

  /** Empty if the nodes have agreed, or if the run did not wait for that. */
  public Optional<Verdict> verdict() {
    if (questions.isEmpty() && !answers.isEmpty() && !hasSeenValue) {
      return Optional.of(
          Verdict.unknown(
              Depth.REPLICAS,
              "The request 'state' found nothing at any node, so no replicas were compared; correct"
                  + " it."));
    }
    if (!isDone() || questions.isEmpty() || answers.isEmpty()) {
      return Optional.empty();
    }
    String state = lastKey == null ? "state" : "state of key " + lastKey;
    long seconds = patienceNanos / 1_000_000_000;
    if (states(answers).size() < 2) {
      String node = silent(answers).getFirst();
      return Optional.of(
          Verdict.unknown(
              Depth.REPLICAS,
              "%s did not show its %s within %d s after the healing: %s."
                  .formatted(
                      node,
                      state,
                      seconds,
                      SideClient.error(Objects.requireNonNull(answers.get(node))))));
    }
    String shown =
        states(answers).entrySet().stream()
            .map(same -> "%.80s at %s".formatted(same.getKey(), String.join(", ", same.getValue())))
            .collect(Collectors.joining("; "));
    return Optional.of(
        hasStalled()
            ? Verdict.invalid(
                Depth.REPLICAS,
                "The replicas do not agree: after the healing, their %s stayed different for %d s: %s."
                    .formatted(state, seconds, shown))
            : Verdict.unknown(
                Depth.REPLICAS,
                "The %s of the replicas kept changing after the healing, and was never the same: %s. Let 'state' ask for something that stands still without clients."
                    .formatted(state, shown)));
  }

  @Override
  public void close() {
    readers.close();
  }
}
