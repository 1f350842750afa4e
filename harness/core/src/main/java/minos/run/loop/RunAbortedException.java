package minos.run.loop;

/**
 * Ends a run at once if thrown on its event loop. Its faults are not healed, which is right only if
 * its cluster is about to be removed with all that they changed.
 */
public final class RunAbortedException extends RuntimeException {
  public RunAbortedException() {
    super("the run was cut off");
  }
}
