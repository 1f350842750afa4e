package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.check.Budget;
import minos.check.Counterexample;
import minos.check.proof.MissingWrites;
import minos.check.proof.Step;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import minos.model.CasRegister;
import minos.model.Model;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("A contradiction")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ContradictionTest {
  private static final Model<?> MODEL = new CasRegister();

  @Test
  void with_the_writes_that_its_reads_found_has_the_same_reason_without_the_rest_of_the_history() {
    int invalid = 0;
    for (int seed = 0; seed < 2_000; seed++) {
      History history = random(seed);
      Optional<Counterexample> found = contradiction(history);
      if (found.isPresent()) {
        invalid++;
        History alone = alone(found.get(), history);
        String all = "seed " + seed + ": " + history.ops() + "\nalone: " + alone.ops();
        Counterexample again = contradiction(alone).orElseThrow(() -> new AssertionError(all));
        assertEquals(
            found.get().certificate().anomalyName(), again.certificate().anomalyName(), all);
      }
    }
    assertTrue(invalid > 50, "only " + invalid + " invalid histories");
  }

  @Test
  void is_shown_with_a_legal_order_of_the_others_without_the_operation_that_fits_none() {
    int shown = 0;
    for (int seed = 0; seed < 2_000; seed++) {
      History history = random(seed);
      Optional<Counterexample> found = contradiction(history);
      if (found.isPresent()) {
        List<Operation> order = found.get().order().get().stream().map(Step::operation).toList();
        shown += order.isEmpty() ? 0 : 1;
        assertFalse(order.contains(found.get().refused()), "seed " + seed + ": " + history.ops());
      }
    }
    assertTrue(shown > 50, "only " + shown + " orders");
  }

  private static History random(int seed) {
    return RandomHistory.unique(new SplittableRandom(seed), 12, "read", "write", "cas");
  }

  private static History alone(Counterexample found, History history) {
    List<Op> ops = new ArrayList<>();
    for (Operation operation : MissingWrites.addTo(found.core(), history.operations())) {
      ops.add(operation.invocation());
      operation.completion().ifPresent(ops::add);
    }
    ops.sort(Comparator.comparingLong(Op::index));
    return new History(ops);
  }

  private static Optional<Counterexample> contradiction(History history) {
    return new Linearizability(MODEL)
        .check(history, new Budget(Duration.ofSeconds(5), () -> 0)).parts().stream()
            .flatMap(part -> part.counterexample().stream())
            .findFirst();
  }
}
