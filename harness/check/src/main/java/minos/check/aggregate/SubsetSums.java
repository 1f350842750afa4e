package minos.check.aggregate;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The sums of all subsets of some numbers. A sum is stored as its distance from the minimum sum.
 * That distance is a sum of absolute values: it grows by including a positive number, or by
 * omitting a negative one.
 */
final class SubsetSums {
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
