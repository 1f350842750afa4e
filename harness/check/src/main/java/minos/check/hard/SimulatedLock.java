package minos.check.hard;

import java.util.SplittableRandom;

/**
 * Simulates a lock with fencing tokens. Processes try to acquire it, and the holder releases it; if
 * the holder crashed, other processes do. A release fails if another process has acquired the lock
 * since. Depending on the shape, releases pass the token; the token of a crashed acquire is passed
 * only after a read has returned it.
 */
final class SimulatedLock extends SimulatedObject {
  private static final int FREE = -1;

  private final boolean releasesPassToken = shape.kind() == HistoryShape.Kind.NAMED_LOCK;
  private int holder = FREE;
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
  void begin(OpenOperation attempt) {
    boolean isHolder = holder == attempt.process;
    isAbandoned |= isHolder && attempt.crashes;
    if ((isHolder || isAbandoned) && random.nextBoolean()) {
      attempt.f = "release";
      attempt.knownAtInvocation = token;
      attempt.argument = releasesPassToken && maxKnownToken == token ? token : null;
    } else {
      attempt.f = isHolder || (holder != FREE && random.nextBoolean()) ? "read" : "acquire";
      attempt.knownAtInvocation = maxAcquiredToken;
    }
  }

  @Override
  void apply(OpenOperation attempt) {
    switch (attempt.f) {
      case "read" -> attempt.result = holder == FREE ? null : token;
      case "acquire" -> {
        attempt.failed = holder != FREE;
        if (holder == FREE) {
          holder = attempt.process;
          isAbandoned = attempt.crashes;
          attempt.result = ++token;
        }
      }
      default -> {
        attempt.failed = holder == FREE || attempt.knownAtInvocation != token;
        holder = attempt.failed ? holder : FREE;
        isAbandoned &= attempt.failed;
      }
    }
  }

  @Override
  void end(OpenOperation attempt, long event) {
    if (attempt.result instanceof Long resultToken) {
      maxAcquiredToken =
          attempt.f.equals("acquire") ? Math.max(maxAcquiredToken, resultToken) : maxAcquiredToken;
      maxKnownToken = Math.max(maxKnownToken, resultToken);
    }
  }

  /** Lets an acquire return a token that another acquire had returned before it began. */
  @Override
  boolean falsify(OpenOperation attempt) {
    if (!attempt.f.equals("acquire") || attempt.failed || attempt.knownAtInvocation == 0) {
      return false;
    }
    attempt.result = attempt.knownAtInvocation;
    return true;
  }
}
