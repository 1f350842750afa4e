package minos.host.syscall;

/** Lets a process dump core, which most systems forbid until it asks for that. */
public final class CoreLimit {
  private static final int RLIMIT_CORE = 4;
  private static final long BYTES = 256L << 20;

  private CoreLimit() {}

  /** Does nothing where that is not allowed. */
  public static void raise(long process) {
    long[] softAndHard = new long[2];
    if (SupervisorProbe.here().filesObstacle().isEmpty()
        && Libc.prlimit((int) process, RLIMIT_CORE, null, softAndHard) == 0
        && softAndHard[0] == 0) {
      softAndHard[0] = softAndHard[1] < 0 ? BYTES : Math.min(BYTES, softAndHard[1]);
      int ignored = Libc.prlimit((int) process, RLIMIT_CORE, softAndHard, null);
    }
  }
}
