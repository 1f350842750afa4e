package minos.run.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import minos.run.RunResult;
import minos.run.RunResult.Phase;
import minos.time.Time;

/** Performs the steps of a run one after the other, and records when its phases change. */
final class RunSteps {
  /**
   * One step of a run.
   *
   * @param isDone a pure query: it starts and stops nothing
   */
  record Step(Phase phase, Runnable start, BooleanSupplier isDone) {

    /** The same step, but skipped or cut short once a condition holds. */
    Step unless(BooleanSupplier isSkipped) {
      return new Step(
          phase,
          () -> {
            if (!isSkipped.getAsBoolean()) {
              start.run();
            }
          },
          () -> isSkipped.getAsBoolean() || isDone.getAsBoolean());
    }
  }

  private final Time time;
  private final Runnable afterTask;
  private final LongSupplier clock;
  private final Runnable onNewPhase;
  private final List<RunResult.Span> spans = new ArrayList<>();
  private Phase phase = Phase.LOAD;

  /**
   * Starts in the load phase.
   *
   * @param afterTask runs after each task of the event loop
   * @param clock the nanoseconds since the run began
   */
  RunSteps(Time time, Runnable afterTask, LongSupplier clock, Runnable onNewPhase) {
    this.time = time;
    this.afterTask = afterTask;
    this.clock = clock;
    this.onNewPhase = onNewPhase;
  }

  /** Runs the event loop on the calling thread until all steps are done. */
  void perform(List<Step> steps) {
    for (Step step : steps) {
      boolean beginsPhase = step.phase() != phase;
      if (beginsPhase) {
        enter(step.phase());
      }
      step.start().run();
      await(step, beginsPhase);
    }
    enter(Phase.DONE);
  }

  private void enter(Phase next) {
    long startNanos = spans.isEmpty() ? 0 : spans.getLast().endNanos();
    spans.add(new RunResult.Span(phase, startNanos, clock.getAsLong()));
    phase = next;
    onNewPhase.run();
  }

  /**
   * Runs the event loop until the step is done. The first step of a phase runs at least one task,
   * even if it is done already; simulated timestamps depend on that.
   */
  private void await(Step step, boolean beginsPhase) {
    AtomicBoolean mustRunOneTask = new AtomicBoolean(beginsPhase);
    time.runUntil(() -> {
      if (mustRunOneTask.getAndSet(false)) {
        return false;
      }
      afterTask.run();
      return step.isDone().getAsBoolean();
    });
  }

  Phase phase() {
    return phase;
  }

  List<RunResult.Span> spans() {
    return List.copyOf(spans);
  }
}
