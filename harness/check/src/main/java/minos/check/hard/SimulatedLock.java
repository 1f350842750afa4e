package minos.check.hard;

import java.util.SplittableRandom;

/**
 * Simulates a lock with fencing tokens. Processes try to acquire it, and the one that holds it
 * releases it; if that one crashed, others do. A release fails if another process has acquired the
 * lock since. If asked for, releases name the token; if the acquire crashed, only once its token
 * was read.
 */
final class SimulatedLock extends SimulatedObject {
  private static final int FREE = -1;

  private final boolean isNamed = shape.kind() == HistoryShape.Kind.NAMED_LOCK;
  private int holder = FREE;
  private long token;

  /** Whether the process that holds the lock has crashed. */
  private boolean isAbandoned;

  /** The greatest token of all acquires that have returned. */
  private long returned;

  /** The greatest token that some process knows. */
  private long known;

  SimulatedLock(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  void begin(OpenOperation attempt) {
    boolean isHolder = holder == attempt.process;
    isAbandoned |= isHolder && attempt.crashes;
    if ((isHolder || isAbandoned) && random.nextBoolean()) {
      attempt.f = "release";
      attempt.certain = token;
      attempt.argument = isNamed && known == token ? token : null;
    } else {
      attempt.f = isHolder || (holder != FREE && random.nextBoolean()) ? "read" : "acquire";
      attempt.certain = returned;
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
        attempt.failed = holder == FREE || attempt.certain != token;
        holder = attempt.failed ? holder : FREE;
        isAbandoned &= attempt.failed;
      }
    }
  }

  @Override
  void end(OpenOperation attempt, long event) {
    if (attempt.result instanceof Long own) {
      returned = attempt.f.equals("acquire") ? Math.max(returned, own) : returned;
      known = Math.max(known, own);
    }
  }

  /** Lets an acquire return a token that another acquire had returned before it began. */
  @Override
  boolean falsify(OpenOperation attempt) {
    if (!attempt.f.equals("acquire") || attempt.failed || attempt.certain == 0) {
      return false;
    }
    attempt.result = attempt.certain;
    return true;
  }
}
