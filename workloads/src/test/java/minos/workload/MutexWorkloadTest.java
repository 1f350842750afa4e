package minos.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import minos.check.Budget;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.history.History;
import minos.history.Op;
import minos.run.Workload;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The workload mutex")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MutexWorkloadTest {
  private final MutexWorkload workload = new MutexWorkload();
  private final Workload.Options options = new Workload.Options(/* keys= */ 2, 1, 1);

  @Test
  void passes_if_a_final_attempt_timed_out_and_the_next_one_succeeded() {
    Invocation first =
        ((Generator.Next.Invoke) workload.finalGenerator(options).next(new Generator.Context(0, 0)))
            .invocation();
    Invocation second = workload.nextAttempt(first);
    List<Op> ops =
        List.of(
            first.op(0, 0, 0),
            ended(first, 1, 0, Op.Type.INFO),
            second.op(2, 2, 1),
            ended(second, 3, 1, Op.Type.OK));

    Verdict verdict =
        workload.checker(options).check(new History(ops), new Budget(Limits.DEFAULT, () -> 0));

    assertEquals(Validity.VALID, verdict.validity(), verdict::toString);
  }

  @Test
  void tries_a_new_lock_in_each_second_but_leaves_the_final_lock_free() {
    Object finalLock = GeneratedOps.first(1, 0, workload.finalGenerator(options)).getFirst().key();
    Generator load = workload.generator(options);
    Set<Object> usedLocks = new HashSet<>();

    for (int second = 0; second < 10; second++) {
      for (int op = 0; op < 100; op++) {
        long nanos = Duration.ofSeconds(second).plusMillis(op).toNanos();
        var next = (Generator.Next.Invoke) load.next(new Generator.Context(nanos, 0));
        usedLocks.add(Objects.requireNonNull(next.invocation().key()));
        load = next.rest();
      }
      assertEquals(options.keys() + second + 1, usedLocks.size(), usedLocks::toString);
    }

    assertFalse(usedLocks.contains(finalLock), usedLocks::toString);
  }

  @Test
  void uses_no_other_lock_if_there_is_one_key() {
    Generator load = workload.generator(new Workload.Options(/* keys= */ 1, 1, 1));

    assertEquals(
        List.of(0L),
        GeneratedOps.first(100, 0, load).stream().map(Invocation::key).distinct().toList());
  }

  private static Op ended(Invocation asked, int index, int process, Op.Type type) {
    return new Op(index, index, process, type, asked.f(), asked.key(), asked.value(), Map.of());
  }
}
