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
 * Checks locks with fencing tokens in O(n log n). Tokens increase, so they order the holders,
 * except for clients that never learned their token. {@link FencedLockSchedule} matches releases
 * with holders. A <em>crashed</em> call has an unknown outcome, and an event's <em>rank</em> is its
 * position among the lock's events.
 *
 * @param role the role of each call
 * @param token each call's token, as an index into the sorted tokens; {@link #NO_TOKEN} if it has
 *     none
 * @param tokenCount the number of tokens
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
public record FencedLockAlgorithm(Calls calls, Role[] role, int[] token, int tokenCount)
    implements OrderFinder {
  static final int NO_TOKEN = SpecializedAlgorithm.NO_CALL;

  enum Role {
    ACQUIRE,
    RELEASE,
    READ
  }

  /**
   * Creates the algorithm; empty if a call is not a lock operation. Also empty if crashed releases
   * that carry a token make the result inconclusive.
   */
  public static Optional<OrderFinder> of(Calls calls) {
    return collect(calls).filter(FencedLockAlgorithm::isConclusive).map(OrderFinder.class::cast);
  }

  /**
   * {@link FencedLockSchedule} has two modes for crashed calls. The strict mode may miss a valid
   * order, and the relaxed mode may find an invalid order. So the result is certain if the strict
   * mode succeeds or the relaxed mode fails.
   */
  private boolean isConclusive() {
    int lastRank = calls.lastRank();
    return FencedLockSchedule.order(this, lastRank, /* isRelaxed= */ false).isPresent()
        || FencedLockSchedule.order(this, lastRank, /* isRelaxed= */ true).isEmpty();
  }

  @Override
  public Optional<int[]> order(int lastRank) {
    return FencedLockSchedule.order(this, lastRank, /* isRelaxed= */ false)
        .or(() -> FencedLockSchedule.order(this, lastRank, /* isRelaxed= */ true));
  }

  private static Optional<FencedLockAlgorithm> collect(Calls calls) {
    Columns columns = calls.columns();
    Role[] role = new Role[calls.size()];
    @Nullable Object[] rawTokens = new Object[calls.size()];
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
      // A release passes its token as argument; other calls return it, unless they crashed.
      if (isRelease || !calls.isCrashed(call)) {
        rawTokens[call] =
            columns.values().get(isRelease ? columns.argument(op) : columns.result(op));
        boolean isAllowedNil = role[call] != Role.ACQUIRE && rawTokens[call] == null;
        // Long.MIN_VALUE is the model's initial token, which every real token must exceed.
        boolean isToken = rawTokens[call] instanceof Long token && token != Long.MIN_VALUE;
        if (!isToken && !isAllowedNil) {
          return Optional.empty();
        }
      }
    }
    long[] sortedTokens =
        Arrays.stream(rawTokens)
            .flatMapToLong(
                value -> value instanceof Long number ? LongStream.of(number) : LongStream.of())
            .sorted()
            .distinct()
            .toArray();
    int[] token = new int[role.length];
    Arrays.setAll(
        token,
        call ->
            rawTokens[call] instanceof Long value
                ? Arrays.binarySearch(sortedTokens, value)
                : NO_TOKEN);
    return Optional.of(new FencedLockAlgorithm(calls, role, token, sortedTokens.length));
  }
}
