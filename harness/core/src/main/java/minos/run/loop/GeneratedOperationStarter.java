package minos.run.loop;

import java.util.Optional;
import minos.cluster.Client.Completion;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.GeneratorQueue;
import minos.run.RunPlan;
import minos.time.Time;

/** Starts the load from a generator, at the pace of the store. */
final class GeneratedOperationStarter implements OperationStarter {

  /** The polling interval while most clients hang, and the idle ones are held in reserve. */
  private static final long RESERVE_POLL_NANOS = 2_000_000;

  private final Generator load;
  private final LogicalProcesses processes;
  private final HistoryRecorder recorder;
  private final GeneratorQueue queue;
  private final Optional<AdaptiveRate> rate;
  private final Optional<Rereads> rereads;

  /** If the run routes operations, it also keeps clients in reserve, and the evidence of losses. */
  private final boolean isRouted;

  /**
   * @param rate paces the load by the latency of successful operations
   * @param rereads redirects some reads to objects written around faults
   */
  GeneratedOperationStarter(
      RunPlan plan,
      LogicalProcesses processes,
      Time time,
      HistoryRecorder recorder,
      Optional<AdaptiveRate> rate,
      Optional<Rereads> rereads) {
    this.load = plan.operations().load();
    this.processes = processes;
    this.recorder = recorder;
    this.rate = rate;
    this.rereads = rereads;
    this.isRouted = plan.clients().areRouted();
    this.queue =
        new GeneratorQueue(processes, time, recorder::nanosSinceStart, this::beginGenerated);
    queue.setDelayFunction(this::delayNanos);
    if (isRouted && plan.background().forbidsStaleReads() && plan.operations().hasUniqueValues()) {
      recorder.probeMissedWrites();
    }
  }

  @Override
  public void start() {
    queue.start(load);
  }

  @Override
  public Generator remainingLoad() {
    return Generators.sequence(queue.remaining().toArray(Generator[]::new));
  }

  @Override
  public void setRateFactor(int factor) {
    queue.surge(factor);
  }

  @Override
  public Generator stop() {
    Generator finalReads = queue.finalReads();
    queue.clear();
    return finalReads;
  }

  @Override
  public boolean isExhausted() {
    return queue.isEmpty();
  }

  /** How long to wait before trying to start the next operation; 0 to start it now. */
  private long delayNanos(long now) {
    if (rate.isPresent() && now < rate.get().nextStartNanos()) {
      return rate.get().nextStartNanos() - now;
    }
    long due = isRouted ? processes.clientReserve().nextStartNanos(now) : now;
    return now < due ? Math.min(due - now, RESERVE_POLL_NANOS) : 0;
  }

  private void beginGenerated(Invocation generated) {
    rate.ifPresent(it -> it.recordStart(recorder.nanosSinceStart()));
    Invocation redirected = rereads.map(it -> it.redirectIfDue(generated)).orElse(generated);
    begin(isRouted ? recorder.keepEvidence(redirected) : redirected);
  }

  private void begin(Invocation invocation) {
    long now = recorder.nanosSinceStart();
    processes.begin(invocation, completion -> onCompletion(invocation, completion, now));
  }

  private void onCompletion(Invocation invocation, Completion completion, long beganNanos) {
    Optional<Invocation> reread =
        rereads.flatMap(it ->
            it.recordAndNextRead(
                invocation, completion.type(), beganNanos, recorder.nanosSinceStart()));
    if (reread.isPresent() && !isExhausted()) {
      begin(reread.get()); // The completed operation has just freed a process.
    }
    if (completion.type() == Op.Type.OK) {
      rate.ifPresent(it -> it.latency().add(recorder.nanosSinceStart() - beganNanos));
    }
    queue.startFollowUps(invocation, completion, (next, answer) -> {});
  }
}
