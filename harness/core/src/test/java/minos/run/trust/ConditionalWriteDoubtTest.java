package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.history.Op;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A run whose writes if absent succeed")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ConditionalWriteDoubtTest {
  @Test
  void is_in_doubt_until_a_value_was_replaced_too() {
    List<Operation> history = new ArrayList<>(Collections.nCopies(30, cas(1L, Op.Type.FAIL)));
    history.add(cas(null, Op.Type.OK));
    assertEquals(1, RunTrustCheck.conditionalWriteDoubts(history).size());

    history.add(cas(1L, Op.Type.OK));
    assertEquals(List.of(), RunTrustCheck.conditionalWriteDoubts(history));
  }

  @Test
  void stays_in_doubt_if_other_operations_with_lists_succeed() {
    List<Operation> history = new ArrayList<>(Collections.nCopies(30, cas(1L, Op.Type.FAIL)));
    history.add(cas(null, Op.Type.OK));
    history.add(operation("write", 1L, Op.Type.OK));

    assertEquals(1, RunTrustCheck.conditionalWriteDoubts(history).size());
  }

  private static Operation cas(@Nullable Long old, Op.Type outcome) {
    return operation("cas", old, outcome);
  }

  private static Operation operation(String f, @Nullable Long old, Op.Type outcome) {
    List<@Nullable Long> pair = Arrays.asList(old, 2L);
    return new Operation(
        new Op(0, 0, 0, Op.Type.INVOKE, f, "x", pair, Map.of()),
        Optional.of(new Op(1, 1, 0, outcome, f, "x", pair, Map.of())));
  }
}
