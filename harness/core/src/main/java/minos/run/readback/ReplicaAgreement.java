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
import minos.run.BackgroundResults;
import minos.run.NodeSwitchingGenerator;
import minos.run.UnrecordedClient;
import minos.run.readback.ReadBackLoop.Decision;
import minos.run.readback.ReadBackLoop.Round;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Sends the same reads to all nodes after healing, and repeats each read until the answers are
 * equal. Used on the run's event loop.
 */
public final class ReplicaAgreement implements ReadBackLoop.Check, AutoCloseable {

  /**
   * While answers keep changing, nodes may be catching up, so the comparison may take this many
   * timeouts.
   */
  private static final int CATCH_UP_FACTOR = 3;

  private final Deque<Invocation> pendingReads;
  private final List<String> nodes;
  private final SideReaders readers;
  private final Map<String, Completion> roundAnswers = new TreeMap<>();
  private final Time time;
  private final long timeoutNanos;
  private final long deadlineNanos;
  private long settlingEndNanos;

  /** The nodes to leave out of the comparison once they fail a read that another node answers. */
  private Set<String> optionalNodes = Set.of();

  private Map<String, Completion> lastAnswers = Map.of();
  private long lastProgressNanos;
  private boolean hasSeenValue;
  private @Nullable Object lastKey;

  /** Starts the comparison at once. */
  public ReplicaAgreement(
      List<Invocation> pendingReads,
      List<String> nodes,
      UnrecordedClient.Factory clientFactory,
      Time time,
      Duration timeout) {
    this.time = time;
    this.timeoutNanos = timeout.toNanos();
    this.lastProgressNanos = time.nanos();
    this.deadlineNanos = lastProgressNanos + CATCH_UP_FACTOR * timeoutNanos;
    this.pendingReads = new ArrayDeque<>(pendingReads);
    this.nodes = new ArrayList<>(nodes);
    this.readers = new SideReaders(nodes.size(), clientFactory, time, this);
    readers.start(/* firstRound= */ List.of());
  }

  /**
   * Ignores agreement for this long: restarted nodes all look empty until they replay their logs.
   * Afterward, drops nodes whose reads fail, such as followers that serve no reads.
   */
  public ReplicaAgreement withSettleTime(Duration wait) {
    settlingEndNanos = time.nanos() + wait.toNanos();
    return withOptionalNodes(nodes());
  }

  /** Compares these nodes only as long as they answer. */
  public ReplicaAgreement withOptionalNodes(Set<String> optional) {
    optionalNodes = optional;
    return this;
  }

  @Override
  public Decision onAnswer(Invocation read, Completion answer) {
    roundAnswers.put(SideReaders.targetNode(read), answer);
    return Decision.CONTINUE;
  }

  /** Each round sends the same read to all nodes. */
  @Override
  public Optional<Round> nextRound() {
    Decision decision =
        roundAnswers.isEmpty() ? Decision.CONTINUE : compare(new TreeMap<>(roundAnswers));
    roundAnswers.clear();
    if (decision == Decision.GIVE_UP || pendingReads.isEmpty() || nodes.isEmpty()) {
      return Optional.empty();
    }
    List<Invocation> reads =
        nodes.stream()
            .map(node -> NodeSwitchingGenerator.routeTo(node, pendingReads.getFirst()))
            .toList();
    return Optional.of(
        new Round(Generators.each(reads), /* isRetry= */ decision == Decision.RETRY));
  }

  private Decision compare(Map<String, Completion> round) {
    lastKey = pendingReads.getFirst().key();
    hasSeenValue |= round.values().stream().anyMatch(answer -> answer.value() != null);
    boolean isPastSettling = time.nanos() >= settlingEndNanos;
    if (isPastSettling && !nodesByAnswer(round).isEmpty()) {
      // Some node has answered, so drop the optional nodes that have failed.
      failingNodes(round).stream().filter(optionalNodes::contains).forEach(nodes::remove);
      round.keySet().retainAll(nodes);
    }
    boolean agree =
        isPastSettling && failingNodes(round).isEmpty() && nodesByAnswer(round).size() == 1;
    if (agree || !nodesByAnswer(round).equals(nodesByAnswer(lastAnswers))) {
      lastProgressNanos = time.nanos();
    }
    lastAnswers = round;
    if (agree) {
      pendingReads.removeFirst();
      return Decision.CONTINUE;
    }
    return hasStalled() || time.nanos() >= deadlineNanos ? Decision.GIVE_UP : Decision.RETRY;
  }

  private boolean hasStalled() {
    return time.nanos() - lastProgressNanos >= timeoutNanos;
  }

  /** Groups the nodes whose read succeeded by their answer. */
  private static Map<String, List<String>> nodesByAnswer(Map<String, Completion> round) {
    return round.entrySet().stream()
        .filter(answer -> answer.getValue().type() == Op.Type.OK)
        .collect(
            Collectors.groupingBy(
                answer -> Objects.toString(answer.getValue().value(), "nothing"),
                LinkedHashMap::new,
                Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
  }

  private static List<String> failingNodes(Map<String, Completion> round) {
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

  /** Returns the nodes if they agreed on every read; otherwise an empty list. */
  public List<String> agreeingNodes() {
    return pendingReads.isEmpty() ? List.copyOf(nodes) : List.of();
  }

  /**
   * Returns the nodes that still failed at the timeout, if a majority gave the same answer. Without
   * a majority, returns no nodes, since perhaps only the leader answers this kind of request.
   */
  public List<String> failingMinority() {
    List<String> failing = failingNodes(lastAnswers);
    boolean majorityAgrees =
        nodesByAnswer(lastAnswers).size() == 1 && 2 * failing.size() < lastAnswers.size();
    return isDone() && majorityAgrees ? failing : List.of();
  }

  /**
   * Returns the verdict; empty if the nodes agreed, or if the run did not wait for the comparison.
   */
  public Optional<Verdict> verdict() {
    boolean agreedOnAllReads = pendingReads.isEmpty();
    if (agreedOnAllReads && !lastAnswers.isEmpty() && !hasSeenValue) {
      return Optional.of(
          Verdict.unknown(
              BackgroundResults.REPLICAS,
              "The request 'state' found nothing at any node, so no replicas were compared; correct"
                  + " it."));
    }
    if (!isDone() || agreedOnAllReads || lastAnswers.isEmpty()) {
      return Optional.empty();
    }
    String state = lastKey == null ? "state" : "state of key " + lastKey;
    long seconds = timeoutNanos / 1_000_000_000;
    boolean answersDiffer = nodesByAnswer(lastAnswers).size() > 1;
    if (!answersDiffer) {
      String node = failingNodes(lastAnswers).getFirst();
      return Optional.of(
          Verdict.unknown(
              BackgroundResults.REPLICAS,
              "%s did not show its %s within %d s after the healing: %s."
                  .formatted(
                      node,
                      state,
                      seconds,
                      UnrecordedClient.errorOf(Objects.requireNonNull(lastAnswers.get(node))))));
    }
    String differences =
        nodesByAnswer(lastAnswers).entrySet().stream()
            .map(group ->
                "%.80s at %s".formatted(group.getKey(), String.join(", ", group.getValue())))
            .collect(Collectors.joining("; "));
    return Optional.of(
        hasStalled()
            ? Verdict.invalid(
                BackgroundResults.REPLICAS,
                "The replicas do not agree: after the healing, their %s stayed different for %d s: %s."
                    .formatted(state, seconds, differences))
            : Verdict.unknown(
                BackgroundResults.REPLICAS,
                "The %s of the replicas kept changing after the healing, and was never the same: %s. Make 'state' query a value that is constant while the store is idle."
                    .formatted(state, differences)));
  }

  @Override
  public void close() {
    readers.close();
  }
}
