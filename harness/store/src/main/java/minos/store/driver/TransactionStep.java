package minos.store.driver;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * A step of a transaction: {@code ["append", key, value]}, {@code ["w", key, value]} or {@code
 * ["r", key, null]}.
 */
record TransactionStep(String f, Object key, @Nullable Object value) {
  static final String READ = "r";

  /**
   * @throws IllegalArgumentException if the value of the operation is not a transaction
   */
  static List<TransactionStep> of(Op op) {
    List<TransactionStep> steps = new ArrayList<>();
    if (op.value() instanceof List<?> all) {
      for (Object each : all) {
        if (each instanceof List<?> step && step.size() == 3 && step.get(1) != null) {
          steps.add(new TransactionStep(String.valueOf(step.getFirst()), step.get(1), step.get(2)));
        }
      }
      if (steps.size() == all.size()) {
        return steps;
      }
    }
    throw new IllegalArgumentException("not a transaction: " + op.value());
  }

  boolean reads() {
    return f.equals(READ);
  }

  /** A copy of the step with the value that it read. */
  List<@Nullable Object> found(@Nullable Object result) {
    return Arrays.asList(f, key, result);
  }
}
