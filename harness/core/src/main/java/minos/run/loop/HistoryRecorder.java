package minos.run.loop;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import minos.check.Counts;
import minos.check.SuccessRate;
import minos.cluster.Client.Completion;
import minos.fault.inject.Nemesis;
import minos.generate.Generator.Invocation;
import minos.history.Mismatch;
import minos.history.Op;
import minos.history.Operation;
import minos.run.Coverage;
import minos.run.OperationEffect;
import minos.run.RunResult;
import minos.run.readback.ChangedObjects;
import minos.sighting.SightingLog;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Gives every operation its index and time and passes it to a sink. Keeps only counts, since the
 * operations of a run may not fit in memory.
 */
final class HistoryRecorder implements Nemesis.LoadProgress {

  private final Time time;
  private final long startNanos;
  private final Consumer<Op> sink;
  private final Map<String, Tally> talliesByOperationName = new TreeMap<>();
  private final Tally total = new Tally();
  private final FaultObserver observer;
  private Optional<WeakMoments> weakMoments = Optional.empty();
  private Optional<MissedWriteProbe> missedWrites = Optional.empty();
  private final Map<String, Coverage.Successes> successesByNode = new HashMap<>();
  private final ChangedObjects changedObjects = new ChangedObjects();
  private long nextIndex;
  private boolean hasMismatch;
  private @Nullable RuntimeException failure;

  /** Creates a recorder, and starts the clock of the run. */
  HistoryRecorder(Time time, Consumer<Op> sink, FaultObserver observer) {
    this.observer = observer;
    this.time = time;
    this.startNanos = time.nanos();
    this.sink = sink;
  }

  @Override
  public long nanosSinceStart() {
    return time.nanos() - startNanos;
  }

  @Override
  public long startedOpCount() {
    return total.invoked;
  }

  @Override
  public long completedOpCount() {
    return total.ok + total.fail + total.info;
  }

  @Override
  public long okOpCount() {
    return total.ok;
  }

  ChangedObjects changedObjects() {
    return changedObjects;
  }

  FaultObserver observer() {
    return observer;
  }

  /**
   * Records an invocation.
   *
   * @param node the node to which the operation was sent; empty if the client chooses
   */
  Op recordInvocation(int process, Invocation invocation, String node) {
    observer.recordInvocation(node);
    total.invoked++;
    tally(invocation.f()).invoked++;
    Op op = record(invocation.op(nextIndex, nanosSinceStart(), process));
    changedObjects.onInvocation(op);
    return op;
  }

  void recordCompletion(Op invocation, Completion completion, String node) {
    Op op = record(invocation.process(), invocation.f(), invocation.key(), completion);
    total.count(op.type());
    Tally tally = tally(op.f());
    tally.count(op.type());
    tally.firstError = tally.firstError.or(() -> SuccessRate.error(op));
    observer.recordCompletion(invocation, node, op.type(), op.time());
    if (op.type() == Op.Type.FAIL) {
      changedObjects.onFailure(invocation);
      hasMismatch |= Mismatch.of(op) != Mismatch.NO;
    }
    if (op.type() == Op.Type.OK) {
      boolean isWrite = OperationEffect.of(invocation.f(), invocation.value()).mayWrite();
      String answeringNode = String.valueOf(completion.extra().getOrDefault("node", node));
      changedObjects.onSuccess(invocation, completion.value(), answeringNode);
      missedWrites.ifPresent(it -> it.onSuccess(new Operation(invocation, Optional.of(op))));
      weakMoments.ifPresent(it ->
          it.onSuccess(
              invocation,
              String.valueOf(completion.extra().getOrDefault(Op.REDIRECTED_TO, answeringNode)),
              op.time()));
      successesByNode.merge(
          answeringNode,
          new Coverage.Successes(/* reads= */ isWrite ? 0 : 1, /* changes= */ isWrite ? 1 : 0),
          Coverage.Successes::plus);
    }
  }

  /** Only for a workload with unique values, on a store that must not serve stale reads. */
  void probeMissedWrites() {
    missedWrites = Optional.of(new MissedWriteProbe());
  }

  /** Replaces an operation that would overwrite the evidence of a lost write. */
  Invocation keepEvidence(Invocation next) {
    return observer
        .overwriteGuard()
        .rewrite(missedWrites.map(it -> it.rewrite(next)).orElse(next), nanosSinceStart());
  }

  Optional<MissedWriteProbe> missedWrites() {
    return missedWrites;
  }

  /** Begins to report the moments at which a fault is likely to show a bug. */
  void watchWeakMoments(SightingLog sightings, List<String> nodes) {
    sightings.follow(this::nanosSinceStart);
    weakMoments = Optional.of(new WeakMoments(sightings.copies(), nodes, observer.events()));
  }

  /** Records the invocation or the completion of a fault or of its healing. */
  void recordNemesis(Invocation invocation, Completion completion) {
    record(Op.NEMESIS, invocation.f(), invocation.key(), completion);
  }

  Counts counts() {
    return total.counts();
  }

  /**
   * Successful operations by the node that answered; the key is the empty string if the node is
   * unknown.
   */
  Map<String, Coverage.Successes> successesByNode() {
    return Map.copyOf(successesByNode);
  }

  RunResult.Operations operationStats(Coverage coverage) {
    var stats = new RunResult.Operations(new TreeMap<>(), new TreeMap<>(), coverage, hasMismatch);
    talliesByOperationName.forEach((f, tally) -> {
      stats.counts().put(f, tally.counts());
      tally.firstError.ifPresent(error -> stats.errors().put(f, error));
    });
    return stats;
  }

  /**
   * Marks the run as failed. A caller may swallow the exception, so it is kept for {@link
   * #throwIfFailed}.
   *
   * @return the exception, to be thrown
   */
  <E extends RuntimeException> E markFailed(E exception) {
    if (failure == null) {
      failure = exception;
    }
    return exception;
  }

  /**
   * Throws the exception that made the run fail, if there is one.
   *
   * @throws RuntimeException the first exception passed to {@link #markFailed}
   */
  void throwIfFailed() {
    if (failure != null) {
      throw failure;
    }
  }

  private Op record(int process, String f, @Nullable Object key, Completion completion) {
    return record(
        new Op(
            nextIndex,
            nanosSinceStart(),
            process,
            completion.type(),
            f,
            key,
            completion.value(),
            completion.extra()));
  }

  private Op record(Op op) {
    throwIfFailed();
    nextIndex++;
    try {
      sink.accept(op);
    } catch (RuntimeException e) {
      throw markFailed(e);
    }
    return op;
  }

  private Tally tally(String f) {
    return talliesByOperationName.computeIfAbsent(f, any -> new Tally());
  }

  private static final class Tally {

    private long invoked;
    private long ok;
    private long fail;
    private long info;
    private Optional<String> firstError = Optional.empty();

    void count(Op.Type type) {
      switch (type) {
        case INVOKE ->
            throw new IllegalArgumentException("an operation cannot complete with type invoke");
        case OK -> ok++;
        case FAIL -> fail++;
        case INFO -> info++;
      }
    }

    Counts counts() {
      return new Counts(invoked, ok, fail, info);
    }
  }
}
