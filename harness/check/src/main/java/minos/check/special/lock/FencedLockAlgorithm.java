package minos.check.special.lock;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.LongStream;
import minos.check.calls.Calls;
import minos.check.special.OrderFinder;
import minos.check.special.SpecializedAlgorithm;
import minos.history.Columns;
import org.jspecify.annotations.Nullable;

/**
 * Checks locks with fencing tokens, in time n log n. Tokens ascend, so the order in which the lock
 * was held is known, except by clients that never learned their token. {@link FencedLockSchedule}
 * decides which release ended which time.
 */
public record FencedLockAlgorithm(FencedLockCalls all) implements OrderFinder {
  /**
   * Creates the algorithm; empty if some call does not belong to a lock, or if releases of unknown
   * outcome that name their token leave the result open.
   */
  public static Optional<OrderFinder> of(Calls calls) {
    return FencedLockCalls.of(calls)
        .map(FencedLockAlgorithm::new)
        .filter(FencedLockAlgorithm::decides)
        .map(algorithm -> algorithm);
  }

  private boolean decides() {
    int last = calls().events().length - 1;
    return FencedLockSchedule.order(all, last, false).isPresent()
        || FencedLockSchedule.order(all, last, true).isEmpty();
  }

  @Override
  public Calls calls() {
    return all.calls();
  }

  @Override
  public Optional<int[]> order(int last) {
    return FencedLockSchedule.order(all, last, false)
        .or(() -> FencedLockSchedule.order(all, last, true));
  }

  /**
   * The calls on a lock.
   *
   * @param role of each call
   * @param token of each call, as its rank among all tokens; {@link #NONE} if it names none
   * @param tokens how many there are
   */
  @SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
  record FencedLockCalls(Calls calls, Role[] role, int[] token, int tokens) {
    static final int NONE = SpecializedAlgorithm.NO_CALL;

    enum Role {
      ACQUIRE,
      RELEASE,
      READ
    }

    private static Optional<FencedLockCalls> of(Calls calls) {
      Columns columns = calls.columns();
      Role[] role = new Role[calls.size()];
      @Nullable Object[] named = new Object[calls.size()];
      for (int call = 0; call < role.length; call++) {
        int op = calls.op()[call];
        switch (calls.f(call)) {
          case "acquire" -> role[call] = Role.ACQUIRE;
          case "release" -> role[call] = Role.RELEASE;
          case "read" -> role[call] = Role.READ;
          default -> {
            return Optional.empty();
          }
        }
        boolean isRelease = role[call] == Role.RELEASE;
        if (isRelease || !calls.isCrashed(call)) {
          named[call] = columns.values().get(isRelease ? columns.argument(op) : columns.result(op));
          boolean mayBeNil = role[call] != Role.ACQUIRE && named[call] == null;
          if (!mayBeNil && (!(named[call] instanceof Long token) || token == Long.MIN_VALUE)) {
            return Optional.empty();
          }
        }
      }
      long[] sorted =
          Arrays.stream(named)
              .flatMapToLong(is -> is instanceof Long one ? LongStream.of(one) : LongStream.of())
              .sorted()
              .distinct()
              .toArray();
      int[] token = new int[role.length];
      Arrays.setAll(
          token, call -> named[call] instanceof Long is ? Arrays.binarySearch(sorted, is) : NONE);
      return Optional.of(new FencedLockCalls(calls, role, token, sorted.length));
    }
  }
}
