package minos.run.loop;

/**
 * Ends a run at once if thrown on its event loop. Faults are not healed, so use it only if removing
 * the cluster undoes them.
 */
public final class RunAbortedException extends RuntimeException {
  public static final String REASON = "its result was no longer needed";

  public RunAbortedException() {
    super(REASON);
  }
}
