package minos.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.fault.Fault;
import minos.history.History;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A crash that met a system call by luck")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LuckyCrashTest {
  private final List<Op> ops = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "kill, fsync MANIFEST after write, after 'fsync MANIFEST after write'; hold 0 ms; kill",
    "lose-power, create MANIFEST, restart; after 'create MANIFEST'; hold 0 ms; power loss",
    "lose-power, fsync . after rename, before 'fsync . after rename'; hold 0 ms; power loss"
  })
  void is_aimed_at_that_call(String crash, String call, String aim) {
    crash("kill", "unlink earlier");
    crash(crash, call);
    other("start");
    other("pause");
    long failedAt = ops.size() - 1L;
    crash("kill", "unlink later");

    assertEquals(Optional.of(Map.of("n1", aim)), aim(failedAt));
  }

  @Test
  void is_left_alone_if_two_more_faults_came_before_the_failure() {
    crash("kill", "unlink earlier");
    other("pause");
    other("kill");

    assertEquals(Optional.empty(), aim(ops.size()));
  }

  @Test
  void explains_the_exit_of_a_replica_but_not_its_wrong_ballast() {
    crash("kill", "unlink log");

    assertEquals(
        List.of(true, false),
        List.of(aim(3, List.of(1L)).isPresent(), aim(3, List.of(0L, 1L)).isPresent()));
  }

  private void crash(String f, String call) {
    add(f, Map.of("evidence", List.of("n1: GONE"), Fault.LAST_CALLS, Map.of("n1", call)));
  }

  private void other(String f) {
    add(f, Map.of("evidence", List.of("done")));
  }

  private void add(String f, Map<String, Object> fields) {
    ops.add(new Op(ops.size(), ops.size(), Op.NEMESIS, Op.Type.INFO, f, null, null, fields));
  }

  private Optional<Object> aim(long failedAt) {
    return aim(1, List.of(failedAt));
  }

  private Optional<Object> aim(int nodes, List<Long> findingNanos) {
    RunSchedule schedule =
        new RunSchedule(
            List.of(), List.of(), List.of(), nodes, 1, 1, 0, Optional.empty(), Optional.empty());
    var run = new FailedRun<>(schedule, new History(ops), List.of(), findingNanos, List.of(), "");
    return LuckyCrash.atItsCall(run, Duration.ZERO)
        .map(it ->
            ((Fault.Resolved) it.schedule().faults().getFirst().fault()).value().storedForm());
  }
}
