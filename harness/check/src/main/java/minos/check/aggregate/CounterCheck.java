package minos.check.aggregate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.history.Events;
import minos.model.Counter;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's {@code counter} checker, extended to negative additions. The counter starts at 0. A read
 * must include every addition acknowledged before it began. It may include any addition invoked
 * before it completed. Only the resulting bounds are checked; reads are not compared with each
 * other.
 */
final class CounterCheck {
  private static final List<String> OPERATIONS =
      List.of("add", "increment", "inc", "decrement", "read");

  private final ObjectHistory history;
  private final CheckFindings findings;

  /** Sum of acknowledged additions. */
  private Sum acknowledgedSum = new Sum(0, 0);

  /** Sum of additions that have begun and did not fail. */
  private Sum attemptedSum = new Sum(0, 0);

  /** For each pending read, the acknowledged sum when it was invoked. */
  private final Map<Integer, Sum> sumAtInvocation = new HashMap<>();

  private int checkedReads;

  private CounterCheck(ObjectHistory history) {
    this.history = history;
    this.findings = new CheckFindings(history);
  }

  /**
   * A sum of additions, split by sign.
   *
   * @param negative sum of the negative additions
   * @param positive sum of the positive additions
   */
  private record Sum(long negative, long positive) {
    Sum plus(long change) {
      return change < 0
          ? new Sum(Math.addExact(negative, change), positive)
          : new Sum(negative, Math.addExact(positive, change));
    }
  }

  static CheckFindings run(ObjectHistory history) {
    history.requireSupportedOperations("counter", OPERATIONS);
    CounterCheck check = new CounterCheck(history);
    for (int event : history.events()) {
      check.onEvent(Events.operationOf(event), Events.isCompletion(event));
    }
    if (check.checkedReads == 0) {
      check.findings.addDoubt("Not checked: no read completed.");
    }
    return check.findings;
  }

  private void onEvent(int operation, boolean isCompletion) {
    Optional<Long> delta = Counter.added(history.f(operation), history.argument(operation));
    if (delta.isPresent()) {
      if (!isCompletion && !history.isFailed(operation)) {
        attemptedSum = attemptedSum.plus(delta.get());
      } else if (isCompletion && history.isOk(operation)) {
        acknowledgedSum = acknowledgedSum.plus(delta.get());
      }
    } else if (!isCompletion) { // a read begins
      sumAtInvocation.put(operation, acknowledgedSum);
    } else { // a read completes
      Sum acknowledgedAtStart = sumAtInvocation.remove(operation);
      if (acknowledgedAtStart != null && history.isOk(operation)) {
        checkRead(operation, acknowledgedAtStart);
      }
    }
  }

  private void checkRead(int read, Sum acknowledgedAtStart) {
    long value = counterValue(history, read, history.result(read));
    checkedReads++;
    // The minimum has only the certain increments, but all possible decrements; the maximum has
    // the reverse.
    long lowerBound = Math.addExact(acknowledgedAtStart.positive(), attemptedSum.negative());
    long upperBound = Math.addExact(acknowledgedAtStart.negative(), attemptedSum.positive());
    if (value < lowerBound || value > upperBound) {
      findings.report(
          "%s found %,d, but the additions by then sum up to between %,d and %,d.",
          history.describe(read), value, lowerBound, upperBound);
    }
  }

  static long counterValue(ObjectHistory history, int read, @Nullable Object value) {
    if (value instanceof Long number) {
      return number;
    }
    throw history.badInput(read, "a read of a counter returns a whole number, not " + value);
  }
}
