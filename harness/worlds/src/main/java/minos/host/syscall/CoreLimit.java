package minos.host.syscall;

/** Enables core dumps for a process; most systems disable them by default. */
public final class CoreLimit {
  private static final int RLIMIT_CORE = 4;
  private static final int SOFT = 0;
  private static final int HARD = 1;
  private static final long MAX_CORE_BYTES = 256L << 20;

  private CoreLimit() {}

  /** Raises the core size limit if it is 0; does nothing if Minos lacks permission. */
  public static void raise(long pid) {
    boolean canCallLibc = SupervisorProbe.local().whyCannotWatchFileCalls().isEmpty();
    if (!canCallLibc) {
      return;
    }
    long[] limits = new long[2];
    boolean wasRead = Libc.prlimit((int) pid, RLIMIT_CORE, /* newLimits= */ null, limits) == 0;
    if (wasRead && limits[SOFT] == 0) {
      boolean isUnlimited = limits[HARD] < 0;
      limits[SOFT] = isUnlimited ? MAX_CORE_BYTES : Math.min(MAX_CORE_BYTES, limits[HARD]);
      int ignored = Libc.prlimit((int) pid, RLIMIT_CORE, limits, /* oldLimits= */ null);
    }
  }
}
