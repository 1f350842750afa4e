package minos.check.aggregate;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.check.proof.Reason;
import minos.history.Events;
import minos.model.Counter;

/**
 * Checks that every node eventually has the sum of all additions. The counter starts at 0, and
 * additions may be negative. Reads may be stale, but must stay within bounds: once -2 and +5 have
 * been invoked, a read must be in [-2, 5]. On each node, the {@link FinalReads} must find the sum
 * of all acknowledged additions, plus any subset of the indeterminate additions.
 */
final class EventualCounterCheck {
  private static final List<String> OPERATIONS = List.of("add", "read", FinalReads.READ_ALL);

  private final ObjectHistory history;
  private final CheckFindings findings;
  private long acknowledgedSum;
  private long upperBound;
  private long lowerBound;

  /** The possible sums of the indeterminate additions. */
  private final SubsetSums indeterminateSums = new SubsetSums();

  private EventualCounterCheck(ObjectHistory history) {
    this.history = history;
    this.findings = new CheckFindings(history);
  }

  static CheckFindings run(ObjectHistory history) {
    EventualCounterCheck counter = new EventualCounterCheck(history);
    history.validateEach("eventual-counter", OPERATIONS, counter::addToFinalSum);

    for (int event : history.events()) {
      int operation = Events.operationOf(event);
      boolean isCompletion = Events.isCompletion(event);
      if (history.f(operation).equals("add")) {
        counter.widenBoundsAtInvocation(operation, isCompletion);
      } else if (isCompletion && history.isOk(operation)) {
        counter.checkBounds(operation);
      }
    }
    counter.checkFinalReads(FinalReads.finalValues(history));
    return counter.findings;
  }

  private long delta(int operation) {
    return Counter.added(history.f(operation), history.argument(operation)).orElseThrow();
  }

  private void addToFinalSum(int operation) {
    if (!history.f(operation).equals("add") || history.isFailed(operation)) {
      return;
    }
    long change = delta(operation);
    if (history.isOk(operation)) {
      acknowledgedSum = Math.addExact(acknowledgedSum, change);
    } else {
      indeterminateSums.add(change);
    }
  }

  private void widenBoundsAtInvocation(int add, boolean isCompletion) {
    if (!isCompletion && !history.isFailed(add)) {
      upperBound = Math.addExact(upperBound, Math.max(0, delta(add)));
      lowerBound = Math.addExact(lowerBound, Math.min(0, delta(add)));
    }
  }

  private void checkBounds(int read) {
    if (history.f(read).equals(FinalReads.READ_ALL)) {
      return;
    }
    long value = CounterCheck.counterValue(history, read, history.result(read));
    if (value < lowerBound || value > upperBound) {
      findings.report(
          "%s found %,d, but the additions begun by then sum up to between %,d and %,d.",
          history.describe(read), value, lowerBound, upperBound);
    }
  }

  private void checkFinalReads(List<FinalReads.FinalValue> finalValues) {
    if (finalValues.isEmpty()) {
      findings.addDoubt("Not checked: no final read of all nodes completed.");
      return;
    }
    for (FinalReads.FinalValue finalValue : finalValues) {
      long value = CounterCheck.counterValue(history, finalValue.read(), finalValue.value());
      long unacknowledgedPart = Math.subtractExact(value, acknowledgedSum);
      Optional<Boolean> isPossibleIfKnown = indeterminateSums.contains(unacknowledgedPart);
      if (isPossibleIfKnown.isEmpty()) {
        findings.addDoubt("Not checked: too many large additions have an unknown outcome.");
      } else if (!isPossibleIfKnown.get()) {
        findings.addViolation(
            Reason.format(
                "%s has %,d in the end, but the acknowledged additions sum up to %,d%s.",
                finalValue.node(), value, acknowledgedSum, describeUnknownRange()),
            finalValue.read());
      }
    }
  }

  private String describeUnknownRange() {
    return indeterminateSums.minSum() == indeterminateSums.maxSum()
        ? ""
        : ", and with those of unknown outcome to between %,d and %,d"
            .formatted(
                acknowledgedSum + indeterminateSums.minSum(),
                acknowledgedSum + indeterminateSums.maxSum());
  }

  /**
   * The sums of all subsets of some numbers. A sum is stored as its distance from the minimum sum.
   * That distance is a sum of absolute values: it grows by including a positive number, or by
   * omitting a negative one.
   */
  private static final class SubsetSums {
    /** The largest absolute value that counts as small, and goes into {@link #smallSums}. */
    private static final long SMALL_MAX = 1 << 22;

    /** Limits the size of {@link #largeSums}, which each large number may double. */
    private static final int LARGE_SUMS_MAX = 1 << 16;

    /** Bit n is set if the absolute values of some small numbers sum up to n. */
    private BigInteger smallSums = BigInteger.ONE;

    private final Set<Long> largeSums = new HashSet<>(Set.of(0L));
    private boolean isComplete = true;
    private long minSum;
    private long maxSum;

    void add(long number) {
      minSum = Math.addExact(minSum, Math.min(0, number));
      maxSum = Math.addExact(maxSum, Math.max(0, number));
      long magnitude = Math.absExact(number);
      if (magnitude <= SMALL_MAX) {
        smallSums = smallSums.or(smallSums.shiftLeft((int) magnitude));
      } else if (largeSums.size() <= LARGE_SUMS_MAX) {
        List.copyOf(largeSums).forEach(sum -> largeSums.add(Math.addExact(sum, magnitude)));
      } else {
        isComplete = false;
      }
    }

    long minSum() {
      return minSum;
    }

    long maxSum() {
      return maxSum;
    }

    /** Whether some subset has this sum; empty if there are too many sums to decide. */
    Optional<Boolean> contains(long sum) {
      if (sum < minSum || sum > maxSum) {
        return Optional.of(false);
      }
      long distanceFromMin = Math.subtractExact(sum, minSum);
      // Even if largeSums is incomplete, the empty subset gives 0, and all positive numbers maxSum.
      boolean isFound =
          sum == 0
              || sum == maxSum
              || largeSums.stream().anyMatch(largeSum -> isSmallSum(distanceFromMin - largeSum));
      boolean isDecided = isFound || isComplete;
      return isDecided ? Optional.of(isFound) : Optional.empty();
    }

    private boolean isSmallSum(long sum) {
      return sum >= 0 && sum < smallSums.bitLength() && smallSums.testBit((int) sum);
    }
  }
}
