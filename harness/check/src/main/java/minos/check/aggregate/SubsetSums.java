package minos.check.aggregate;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The sums that any choice among some numbers can have. */
final class SubsetSums {
  /** A larger number would take too many bits. */
  private static final long SMALL_MAX = 1 << 22;

  /** Each large number may double the sums. */
  private static final int LARGE_SUMS_MAX = 1 << 16;

  /** Bit n is set if the absolute values of some small numbers sum up to n. */
  private BigInteger small = BigInteger.ONE;

  private final Set<Long> large = new HashSet<>(Set.of(0L));
  private boolean isComplete = true;
  private long least;
  private long most;

  void add(long number) {
    least = Math.addExact(least, Math.min(0, number));
    most = Math.addExact(most, Math.max(0, number));
    // Leaving out a negative number adds its absolute value to the least sum.
    long step = Math.absExact(number);
    if (step <= SMALL_MAX) {
      small = small.or(small.shiftLeft((int) step));
    } else if (large.size() <= LARGE_SUMS_MAX) {
      List.copyOf(large).forEach(sum -> large.add(Math.addExact(sum, step)));
    } else {
      isComplete = false;
    }
  }

  long least() {
    return least;
  }

  long most() {
    return most;
  }

  /** Whether some of the numbers have this sum; empty if there are too many to tell. */
  Optional<Boolean> contains(long sum) {
    if (sum < least || sum > most) {
      return Optional.of(false);
    }
    long above = Math.subtractExact(sum, least);
    boolean isFound =
        sum == 0
            || sum == most
            || large.stream()
                .mapToLong(part -> above - part)
                .anyMatch(
                    rest -> rest >= 0 && rest < small.bitLength() && small.testBit((int) rest));
    return isFound || isComplete ? Optional.of(isFound) : Optional.empty();
  }
}
