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
   * Parses the steps of a transaction.
   *
   * @throws IllegalArgumentException if the value of the operation is not a transaction
   */
  static List<TransactionStep> stepsOf(Op op) {
    List<TransactionStep> steps = new ArrayList<>();
    if (op.value() instanceof List<?> rawSteps) {
      for (Object rawStep : rawSteps) {
        if (rawStep instanceof List<?> step && step.size() == 3 && step.get(1) != null) {
          steps.add(new TransactionStep(String.valueOf(step.getFirst()), step.get(1), step.get(2)));
        }
      }
      if (steps.size() == rawSteps.size()) {
        return steps;
      }
    }
    throw new IllegalArgumentException("not a transaction: " + op.value());
  }

  boolean isRead() {
    return f.equals(READ);
  }

  /** Returns the step as a list for the history, with the given result as its value. */
  List<@Nullable Object> withResult(@Nullable Object result) {
    return Arrays.asList(f, key, result);
  }
}
