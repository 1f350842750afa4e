package minos.run.loop;

import static minos.run.loop.LoadSurges.LEAD_NANOS;
import static minos.run.loop.LoadSurges.TAIL_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import minos.generate.Generator;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.SimulatedMapRun;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("A load with surges")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class LoadSurgesTest {
  private static final long SECOND = 1_000_000_000;

  private final SimulatedMapRun runs = new SimulatedMapRun();

  @BeforeEach
  void hasTwoOperationsPerSecondAndTwoThousandInASurge() {
    runs.faults = "partition-one";
    runs.rate = 2;
    runs.surge = 1000;
  }

  @Test
  void is_high_just_before_and_after_each_begin_and_end_of_a_fault() {
    runs.run();

    List<Long> changes = changesDuringLoad();
    assertTrue(changes.size() >= 8, changes::toString);
    for (long change : changes) {
      assertEquals(2000, rate(change - LEAD_NANOS, change), 400, "before " + change);
      assertEquals(2000, rate(change, change + TAIL_NANOS), 400, "after " + change);
    }
  }

  @Test
  void has_the_usual_rate_at_all_other_times() {
    runs.run();

    List<Long> changes = changesDuringLoad();
    long others =
        runs.clientOps(Op.Type.INVOKE).stream()
            .filter(op -> changes.stream().noneMatch(change -> isNear(op, change)))
            .filter(op -> op.time() < runs.length.toNanos() - SECOND)
            .count();
    assertTrue(others > 45 && others < 75, others + " in 29 s");
  }

  @Test
  void stays_low_without_faults() {
    runs.faults = "none";

    runs.run();

    assertEquals(2, rate(0, runs.length.toNanos()), 0.5);
  }

  @Test
  void stays_high_for_half_a_second_while_a_fault_is_being_injected() {
    List<String> changes = new ArrayList<>();
    OperationStarter load =
        new OperationStarter() {
          @Override
          public void setRateFactor(int factor) {
            changes.add("%d at %d ms".formatted(factor, runs.time.nanos() / 1_000_000));
          }

          @Override
          public void start() {}

          @Override
          public Generator stop() {
            return Generators.nothing();
          }

          @Override
          public boolean isExhausted() {
            return false;
          }
        };
    LoadSurges surges = new LoadSurges(load, 10, runs.time);

    surges.onActionStart();
    runs.time.after(3 * SECOND, surges::onActionEnd);
    runs.time.runUntil(() -> changes.size() == 4);

    assertEquals(List.of("10 at 0 ms", "1 at 500 ms", "10 at 3000 ms", "1 at 3100 ms"), changes);
  }

  private List<Long> changesDuringLoad() {
    return runs.nemesisOps().stream()
        .map(Op::time)
        .filter(time -> time < runs.length.toNanos() - TAIL_NANOS)
        .toList();
  }

  private static boolean isNear(Op op, long change) {
    return op.time() >= change - LEAD_NANOS && op.time() <= change + TAIL_NANOS;
  }

  /** Operations per second between two times. */
  private double rate(long from, long to) {
    long begun =
        runs.clientOps(Op.Type.INVOKE).stream()
            .filter(op -> op.time() >= from && op.time() < to)
            .count();
    return (double) begun * SECOND / (to - from);
  }
}
