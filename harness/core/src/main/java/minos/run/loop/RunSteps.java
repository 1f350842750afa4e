package minos.run.loop;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import minos.run.RunResult;
import minos.run.RunResult.Phase;

/** Performs the steps of a run one after the other, and records when its phases change. */
final class RunSteps {
  /**
   * @param isDone only looks; it starts and stops nothing
   */
  record Step(Phase phase, Runnable start, BooleanSupplier isDone) {
    /** The same step, but neither started nor awaited once a condition holds. */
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

  private final Deque<Step> left;
  private final LongSupplier clock;
  private final Runnable onNewPhase;
  private final List<RunResult.Span> spans = new ArrayList<>();

  RunSteps(List<Step> steps, LongSupplier clock, Runnable onNewPhase) {
    this.left = new ArrayDeque<>(steps);
    this.clock = clock;
    this.onNewPhase = onNewPhase;
  }

  /** Starts the current step. */
  void start() {
    if (!left.isEmpty()) {
      left.getFirst().start().run();
    }
  }

  /** Moves past the steps that are done, but by one phase at most. */
  void advance() {
    Phase before = phase();
    while (!left.isEmpty() && phase() == before && left.getFirst().isDone().getAsBoolean()) {
      left.removeFirst();
      if (phase() != before) {
        long began = spans.isEmpty() ? 0 : spans.getLast().endNanos();
        spans.add(new RunResult.Span(before, began, clock.getAsLong()));
        onNewPhase.run();
      }
      start();
    }
  }

  Phase phase() {
    return left.isEmpty() ? Phase.DONE : left.getFirst().phase();
  }

  List<RunResult.Span> spans() {
    return List.copyOf(spans);
  }
}
