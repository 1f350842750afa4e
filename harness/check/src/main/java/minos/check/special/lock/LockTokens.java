package minos.check.special.lock;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.calls.Calls;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.lock.FencedLockAlgorithm.Role;

/**
 * Indexes a lock's calls by fencing token, for a prefix of the history. Tokens are numbered from 0
 * in ascending order.
 */
final class LockTokens {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  /** For each token, the completed acquire that returned it. */
  final int[] acquire;

  /** For each token, the release that has it as its argument; preferably a completed one. */
  final int[] release;

  /**
   * For each token, the position of the latest invocation among its completed calls; {@link #NONE}
   * if none.
   */
  final int[] lastInvocation;

  /** The completed reads of each token. */
  final List<List<Integer>> reads;

  /**
   * The tokens that occur in a completed call and so were held, in ascending order; {@link
   * #holdCount} entries.
   */
  final int[] tokenByHold;

  int holdCount;

  /** Entry i counts the tokens in {@code tokenByHold[0..i]} that have no completed acquire. */
  final int[] crashedAcquiresNeededByHold;

  /** For each token, its index in {@link #tokenByHold}. */
  final int[] holdByToken;

  private LockTokens(int tokenCount) {
    acquire = new int[tokenCount];
    release = new int[tokenCount];
    lastInvocation = new int[tokenCount];
    reads = Stream.<List<Integer>>generate(ArrayList::new).limit(tokenCount).toList();
    tokenByHold = new int[tokenCount];
    crashedAcquiresNeededByHold = new int[tokenCount];
    holdByToken = new int[tokenCount];
    Arrays.fill(acquire, NONE);
    Arrays.fill(release, NONE);
    Arrays.fill(lastInvocation, NONE);
  }

  /**
   * Collects the tokens; empty if two calls acquired or released the same one.
   *
   * @param lastRank the position of the last event to consider
   */
  static Optional<LockTokens> of(FencedLockAlgorithm lock, int lastRank) {
    LockTokens tokens = new LockTokens(lock.tokenCount());
    if (!tokens.collect(lock, lastRank)) {
      return Optional.empty();
    }
    tokens.indexHeldTokens();
    return Optional.of(tokens);
  }

  /** Groups the calls by token; false if a token was acquired or released twice. */
  private boolean collect(FencedLockAlgorithm lock, int lastRank) {
    Calls calls = lock.calls();
    for (int call = 0; call < calls.size() && calls.invoked()[call] <= lastRank; call++) {
      int token = lock.token()[call];
      if (token == FencedLockAlgorithm.NO_TOKEN) {
        continue;
      }
      boolean hasReturned = calls.returned()[call] <= lastRank;
      if (hasReturned) {
        lastInvocation[token] = calls.invoked()[call];
        switch (lock.role()[call]) {
          case READ -> reads.get(token).add(call);
          case ACQUIRE -> {
            if (acquire[token] != NONE) {
              return false;
            }
            acquire[token] = call;
          }
          case RELEASE -> {
            boolean isAlreadyReleased =
                release[token] != NONE && calls.returned()[release[token]] <= lastRank;
            if (isAlreadyReleased) {
              return false;
            }
            release[token] = call;
          }
        }
      } else if (lock.role()[call] == Role.RELEASE && release[token] == NONE) {
        release[token] = call;
      }
    }
    return true;
  }

  private void indexHeldTokens() {
    for (int token = 0; token < tokenByHold.length; token++) {
      holdByToken[token] = holdCount;
      if (lastInvocation[token] != NONE) {
        int unacquiredBefore = holdCount == 0 ? 0 : crashedAcquiresNeededByHold[holdCount - 1];
        crashedAcquiresNeededByHold[holdCount] =
            unacquiredBefore + (acquire[token] == NONE ? 1 : 0);
        tokenByHold[holdCount++] = token;
      }
    }
  }
}
