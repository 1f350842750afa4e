package minos.fault.inject;

import minos.fault.Fault;

/**
 * Records each fault before it is injected, so that it can be healed even if this process is
 * killed.
 */
public interface ActiveFaultJournal extends AutoCloseable {
  /** A journal that records nothing, for runs whose cluster ends with this process. */
  ActiveFaultJournal NONE = new ActiveFaultJournal() {};

  /**
   * Records that a fault is about to be injected. The record is on disk when this returns.
   *
   * @param nanos since the run began
   */
  default void recordInjection(Fault fault, long nanos) {}

  /** Records that all faults of a family are proven to be healed. */
  default void recordHealing(Fault.Family family, long nanos) {}

  /** Records that the cluster was removed or deliberately kept. */
  @Override
  default void close() {}
}
