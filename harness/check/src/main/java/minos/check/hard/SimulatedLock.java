package minos.check.hard;

import java.util.SplittableRandom;

/**
 * Simulates a lock with fencing tokens. The holder releases the lock; if one of the holder's
 * operations crashed (ended with an unknown outcome), any process may. A release fails if the lock
 * has changed hands in the meantime. In a {@code NAMED_LOCK} history, a release has the token as
 * its argument, if some process knows it. A crashed acquire's token becomes known only through a
 * read.
 */
final class SimulatedLock extends SimulatedObject {
  private static final int NO_HOLDER = -1;

  private final boolean releasesPassToken = shape.kind() == HistoryShape.Kind.NAMED_LOCK;
  private int holder = NO_HOLDER;
  private long token;

  /** Whether the process that holds the lock has crashed. */
  private boolean isAbandoned;

  /** The greatest token of all acquires that have returned. */
  private long maxAcquiredToken;

  /** The greatest token that some process knows. */
  private long maxKnownToken;

  SimulatedLock(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  public void begin(OpenOperation op) {
    boolean isHolder = holder == op.process;
    isAbandoned |= isHolder && op.crashes;
    if ((isHolder || isAbandoned) && random.nextBoolean()) {
      op.f = "release";
      op.savedAtInvocation = token; // lets apply() see whether the lock has changed hands
      boolean isTokenKnown = maxKnownToken == token;
      op.argument = releasesPassToken && isTokenKnown ? token : null;
    } else {
      boolean reads = isHolder || (holder != NO_HOLDER && random.nextBoolean());
      op.f = reads ? "read" : "acquire";
      op.savedAtInvocation = maxAcquiredToken; // the token that falsify() repeats
    }
  }

  @Override
  public void apply(OpenOperation op) {
    switch (op.f) {
      case "read" -> op.result = holder == NO_HOLDER ? null : token;
      case "acquire" -> {
        op.failed = holder != NO_HOLDER;
        if (holder == NO_HOLDER) {
          holder = op.process;
          isAbandoned = op.crashes;
          op.result = ++token;
        }
      }
      default -> { // release
        boolean hasChangedHands = op.savedAtInvocation != token;
        op.failed = holder == NO_HOLDER || hasChangedHands;
        if (!op.failed) {
          holder = NO_HOLDER;
          isAbandoned = false;
        }
      }
    }
  }

  @Override
  public void end(OpenOperation op, long event) {
    if (op.result instanceof Long resultToken) {
      if (op.f.equals("acquire")) {
        maxAcquiredToken = Math.max(maxAcquiredToken, resultToken);
      }
      maxKnownToken = Math.max(maxKnownToken, resultToken);
    }
  }

  /** Makes an acquire repeat the token of an earlier, completed acquire. */
  @Override
  public boolean falsify(OpenOperation op) {
    long earlierToken = op.savedAtInvocation;
    if (!op.f.equals("acquire") || op.failed || earlierToken == 0) {
      return false;
    }
    op.result = earlierToken;
    return true;
  }
}
