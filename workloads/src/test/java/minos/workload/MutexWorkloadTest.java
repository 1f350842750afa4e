package minos.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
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
  private final Workload.Options options = new Workload.Options(1, 1, 1);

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

  private static Op ended(Invocation asked, int index, int process, Op.Type type) {
    return new Op(index, index, process, type, asked.f(), asked.key(), asked.value(), Map.of());
  }
}
