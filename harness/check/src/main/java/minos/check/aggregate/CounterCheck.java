package minos.check.aggregate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.proof.Reason;
import minos.model.Counter;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's {@code counter} checker, which also allows negative additions here. The counter begins
 * at 0. Each read must be between the sum of all additions acknowledged before it began and that of
 * all additions begun before it ended. Reads are not compared with each other.
 */
final class CounterCheck {
  private static final List<String> OPERATIONS =
      List.of("add", "increment", "inc", "decrement", "read");

  private final ObjectHistory history;
  private final CheckFindings findings;

  /** Sum of acknowledged additions. */
  private Sum certain = new Sum(0, 0);

  /** Sum of additions that have begun and did not fail. */
  private Sum possible = new Sum(0, 0);

  private final Map<Integer, Sum> certainAtStart = new HashMap<>();
  private int checkedReads;

  private CounterCheck(ObjectHistory history) {
    this.history = history;
    this.findings = new CheckFindings(history);
  }

  /**
   * A sum of additions, split by sign.
   *
   * @param down sum of the negative additions
   * @param up sum of the positive additions
   */
  private record Sum(long down, long up) {
    Sum plus(long change) {
      return change < 0
          ? new Sum(Math.addExact(down, change), up)
          : new Sum(down, Math.addExact(up, change));
    }
  }

  static CheckFindings of(ObjectHistory history) {
    history.validateEach("counter", OPERATIONS, operation -> {});
    CounterCheck bounds = new CounterCheck(history);
    for (int event : history.events()) {
      bounds.onEvent(event >> 1, (event & 1) == 1);
    }
    if (bounds.checkedReads == 0) {
      bounds.findings.addDoubt("Not checked: no read completed.");
    }
    return bounds.findings;
  }

  private void onEvent(int operation, boolean isCompletion) {
    Optional<Long> added = Counter.added(history.f(operation), history.argument(operation));
    if (added.isPresent()) {
      if (!isCompletion && !history.isFailed(operation)) {
        possible = possible.plus(added.get());
      } else if (isCompletion && history.isOk(operation)) {
        certain = certain.plus(added.get());
      }
    } else if (!isCompletion) {
      certainAtStart.put(operation, certain);
    } else {
      Sum atStart = certainAtStart.remove(operation);
      if (atStart != null && history.isOk(operation)) {
        checkRead(operation, atStart);
      }
    }
  }

  private void checkRead(int read, Sum atStart) {
    long found = counterValue(history, read, history.result(read));
    checkedReads++;
    long lowerBound = Math.addExact(atStart.up(), possible.down());
    long upperBound = Math.addExact(atStart.down(), possible.up());
    if (found < lowerBound || found > upperBound) {
      findings.addViolation(
          Reason.of("%s found %,d, but the additions by then sum up to between %,d and %,d.")
              .formatted(history.describe(read), found, lowerBound, upperBound),
          read);
    }
  }

  static long counterValue(ObjectHistory history, int read, @Nullable Object found) {
    if (found instanceof Long number) {
      return number;
    }
    throw history.badInput(read, "a read of a counter returns a whole number, not " + found);
  }
}
