package minos.run.loop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.NodeSwitches;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.readback.ChangedObjects;
import minos.run.readback.ObjectReads;
import minos.run.readback.ReadBackLoop;
import minos.run.readback.ReadBackLoop.Decision;
import minos.run.readback.ReadBackLoop.Round;
import minos.run.readback.ReadBackRounds;
import minos.run.trust.ClientRecoveryCheck;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/** Makes the final reads: first those of the workload, then those of all other changed objects. */
final class FinalReadRunner implements ReadBackLoop.Check {
  private static final long RETRY_NANOS = 200_000_000;

  /**
   * How long a node that has just been restarted may refuse its final reads before others get them.
   */
  private static final long SAME_NODE_NANOS = 1_000_000_000;

  private enum Stage {
    /** The workload's own reads, each repeated until it succeeds: the store has to recover. */
    WORKLOAD,
    /** The other changed objects, at each node that answers. */
    EACH_NODE,
    /** Objects that no node has shown yet, at any node, each repeated until it succeeds. */
    REST
  }

  private final RunPlan plan;
  private final UnaryOperator<Invocation> marker;
  private final HistoryRecorder recorder;
  private final ReadBackLoop loop;
  private final List<Invocation> missing = new ArrayList<>();
  private final ObjectReads objectReads = new ObjectReads();
  private final Set<String> askedNodes = new TreeSet<>();
  private final Set<String> answeringNodes = new HashSet<>();
  private final long begin;
  private final long takeoverNanos;
  private Stage stage = Stage.WORKLOAD;
  private Optional<ReadBackRounds> rounds = Optional.empty();
  private long limitNanos;
  private long deadlineNanos;
  private boolean isCutShort;
  private boolean hasFailed;
  private long reads;
  private @Nullable Long lastOk;
  private @Nullable String lastError;

  /** The last answer of each node, as far as clients tell which node answered. */
  private final Map<String, String> answers = new TreeMap<>();

  /**
   * @param marker may add fields to each read
   */
  FinalReadRunner(
      UnaryOperator<Invocation> marker,
      RunPlan plan,
      LogicalProcesses processes,
      Time time,
      HistoryRecorder recorder,
      Duration takeover) {
    this.plan = plan;
    this.marker = marker;
    this.recorder = recorder;
    this.loop = new ReadBackLoop(this, processes, time, recorder::nanos, RETRY_NANOS);
    this.begin = recorder.nanos();
    this.takeoverNanos = takeover.toNanos();
    this.limitNanos = plan.limits().recovery(takeover).toNanos();
    this.deadlineNanos = begin + limitNanos;
  }

  /** The workload's final reads, followed by those that its load has asked for. */
  static Generator workloadReads(RunPlan plan, List<String> nodes, Generator ofLoad) {
    Generator last = plan.clients().areRouted() ? NodeSwitches.atEachNode(nodes, ofLoad) : ofLoad;
    return Generators.sequence(plan.operations().finalReads(), last);
  }

  void start(Generator workloadReads) {
    recorder.changed().beginFinalReads();
    loop.onPause(this::allowForPause);
    loop.start(workloadReads);
  }

  @Override
  public Invocation begin(Invocation read) {
    return marker.apply(read);
  }

  /** A workload's own pause, as between two drains of a queue, is no delay of the store. */
  private void allowForPause(long nanos) {
    boolean isRetry = nanos <= RETRY_NANOS;
    boolean hasOnlyFailed = hasFailed && reads == 0;
    if (!isRetry && !hasOnlyFailed && !isCutShort && !isLate()) {
      deadlineNanos += nanos;
    }
  }

  /** Sets a shorter time limit, which begins now. */
  void finishWithin(long nanos) {
    limitNanos = Math.min(limitNanos, recorder.nanos() - begin + nanos);
    deadlineNanos = Math.min(deadlineNanos, recorder.nanos() + nanos);
    isCutShort = true;
  }

  /** Starts the reads that are due; after the time limit, records the missing ones. */
  void advance() {
    if (isLate()) {
      loop.giveUp().forEach(this::addMissing);
    }
    loop.advance();
  }

  boolean isDone() {
    return loop.isDone();
  }

  @Override
  public Optional<Round> nextRound() {
    ChangedObjects changed = recorder.changed();
    // A script has the final reads of its run, or those that shrinking has left.
    if (!missing.isEmpty() || plan.operations().script().isPresent() || (isCutShort && isLate())) {
      return Optional.empty();
    }
    if (stage == Stage.WORKLOAD) {
      enter(Stage.EACH_NODE);
      rounds =
          Optional.of(
              new ReadBackRounds(
                  askedNodes,
                  answeringNodes,
                  node -> objectReads.of(changed.unreadAt(node)).filter(ObjectReads::isPure),
                  recorder.nanos(),
                  takeoverNanos));
    }
    if (stage == Stage.EACH_NODE) {
      boolean isRetry = !rounds.orElseThrow().isFlowing();
      List<Invocation> next = rounds.orElseThrow().next(recorder.nanos());
      if (!next.isEmpty()) {
        return Optional.of(new Round(Generators.each(next), isRetry));
      }
      enter(Stage.REST);
    }
    List<Invocation> rest = objectReads.of(changed.unread()).toList();
    return rest.isEmpty() ? Optional.empty() : Optional.of(new Round(Generators.each(rest), false));
  }

  private void enter(Stage next) {
    stage = next;
    extendDeadline();
  }

  /** Reading many objects may take longer than a recovery; only a store that stalls is late. */
  private void extendDeadline() {
    if (!isCutShort) {
      deadlineNanos = recorder.nanos() + limitNanos;
    }
  }

  /** The nodes at which objects were to be read; empty if clients choose their nodes. */
  Set<String> askedNodes() {
    return Collections.unmodifiableSet(askedNodes);
  }

  Set<String> answeringNodes() {
    return Collections.unmodifiableSet(answeringNodes);
  }

  /** How long to wait for the final reads, in all. */
  long limitNanos() {
    return limitNanos;
  }

  boolean hasMissing() {
    return !missing.isEmpty();
  }

  /**
   * What came of the reads; if some are missing, with the last answer of each node, or its state if
   * it is not running.
   */
  RunResult.Reads result(List<Node> nodes) {
    String otherwise = answers.isEmpty() ? "running" : "no answer";
    Map<String, String> byNode = new LinkedHashMap<>();
    for (Node node : hasMissing() ? nodes : List.<Node>of()) {
      byNode.put(node.name(), state(node).orElse(answers.getOrDefault(node.name(), otherwise)));
    }
    Long nanos = lastOk == null ? null : Long.valueOf(lastOk - begin);
    return new RunResult.Reads(
        reads, List.copyOf(missing), nanos, Optional.ofNullable(lastError), byNode);
  }

  @Override
  public Decision ended(Invocation invocation, Completion actual) {
    Completion completion = isFirstAndLate(actual) ? tooLate(actual) : actual;
    Object error = completion.extra().get("error");
    Object node = completion.extra().get("node");
    if (node != null) {
      answers.put(node.toString(), completion.type() == Op.Type.OK ? "ok" : String.valueOf(error));
    }
    boolean isOk = completion.type() == Op.Type.OK;
    hasFailed |= !isOk;
    if (stage == Stage.WORKLOAD) {
      noteReadOfWorkload(invocation, isOk);
    }
    if (isOk) {
      reads++;
      if (stage != Stage.WORKLOAD || plan.operations().script().isPresent()) {
        extendDeadline();
      }
    } else if (error != null) {
      lastError = error.toString();
    }
    if (stage == Stage.EACH_NODE) {
      rounds.orElseThrow().ended(invocation, completion.type(), recorder.nanos());
    } else if (!isOk && isLate()) {
      addMissing(Generators.once(invocation));
    } else if (!isOk) {
      return Decision.RETRY;
    }
    return Decision.CONTINUE;
  }

  /** A store that promises to recover in 1 s has not done so by holding all reads for 3 s. */
  private boolean isFirstAndLate(Completion completion) {
    boolean isFirst = completion.type() == Op.Type.OK && reads == 0 && stage == Stage.WORKLOAD;
    return isFirst && plan.limits().promisesRecovery() && isLate() && !isCutShort;
  }

  private static Completion tooLate(Completion answer) {
    Map<String, Object> extra = new HashMap<>(answer.extra());
    extra.put("error", "answered too late");
    return new Completion(Op.Type.FAIL, null, extra);
  }

  private void noteReadOfWorkload(Invocation read, boolean isOk) {
    objectReads.add(read);
    if (read.extra().get(Client.CONTINUE_AT) instanceof String node) {
      askedNodes.add(node);
      if (isOk) {
        answeringNodes.add(node);
      }
    }
    if (isOk) {
      lastOk = recorder.nanos();
    }
  }

  @Override
  public Invocation nextAttempt(Invocation failed) {
    Invocation next = plan.operations().nextAttempt().apply(failed);
    return plan.clients().areRouted()
            && recorder.nanos() - begin < SAME_NODE_NANOS
            && failed.extra().get(Client.CONTINUE_AT) instanceof String node
            && recorder.successes().containsKey(node)
        ? NodeSwitches.at(node, next)
        : next;
  }

  private boolean isLate() {
    return recorder.nanos() >= deadlineNanos;
  }

  /** Records the remaining reads of a generator as missing. */
  private void addMissing(Generator left) {
    if (stage == Stage.EACH_NODE || (stage == Stage.REST && isCutShort)) {
      return; // other nodes get their turn, or the user did not want to wait
    }
    missing.addAll(Lookahead.of(left, recorder.nanos(), any -> 0, Integer.MAX_VALUE));
  }

  /** Why a node cannot answer; empty if it is running. */
  static Optional<String> state(Node node) {
    try {
      return switch (node.state()) {
        case RUNNING -> Optional.empty();
        case PAUSED -> Optional.of("paused");
        case GONE, LOST -> Optional.of(ClientRecoveryCheck.NOT_RUNNING);
      };
    } catch (FaultNotInjected e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
