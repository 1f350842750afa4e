package minos.run.loop;

/**
 * Ends a run at once if thrown on its event loop. The faults are not healed, which is safe only if
 * the cluster is about to be removed, along with everything that the faults changed.
 */
public final class RunAbortedException extends RuntimeException {
  public RunAbortedException() {
    super("the run was cut off");
  }
}
