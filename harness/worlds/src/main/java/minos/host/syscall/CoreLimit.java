package minos.host.syscall;

/** Enables core dumps for a process; most systems disable them by default. */
public final class CoreLimit {
  private static final int RLIMIT_CORE = 4;
  private static final long MAX_CORE_BYTES = 256L << 20;

  private CoreLimit() {}

  /** Raises the core size limit if it is 0; does nothing if Minos lacks permission. */
  public static void raise(long pid) {
    long[] softAndHard = new long[2];
    if (SupervisorProbe.local().whyCannotWatch().isEmpty()
        && Libc.prlimit((int) pid, RLIMIT_CORE, null, softAndHard) == 0
        && softAndHard[0] == 0) {
      softAndHard[0] =
          softAndHard[1] < 0 ? MAX_CORE_BYTES : Math.min(MAX_CORE_BYTES, softAndHard[1]);
      int ignored = Libc.prlimit((int) pid, RLIMIT_CORE, softAndHard, null);
    }
  }
}
