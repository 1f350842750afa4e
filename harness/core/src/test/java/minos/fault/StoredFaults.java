package minos.fault;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes faults from plain data, as faults.json holds it. */
public final class StoredFaults {
  private StoredFaults() {}

  public static FaultValue value(Fault.Family family, Object stored) {
    return stored instanceof FaultValue typed
        ? typed
        : stored.equals(List.of()) ? FaultValue.Nodes.EMPTY : FaultValue.fromStored(family, stored);
  }

  /** The record of a fault that nothing kept from testing the store. */
  public static FaultRecord record(
      Fault fault,
      @Nullable Object value,
      long askedNanos,
      @Nullable Long appliedNanos,
      List<String> evidence,
      @Nullable Long healedNanos,
      List<String> healEvidence,
      List<String> errors,
      long operations,
      long ok,
      boolean leavesMajority) {
    return new FaultRecord(
        fault,
        value == null ? null : value(fault.family(), value),
        askedNanos,
        new FaultRecord.Proof(appliedNanos, evidence),
        new FaultRecord.Proof(healedNanos, healEvidence),
        errors,
        new FaultRecord.StoreAvailability(operations, ok, leavesMajority),
        FaultExposure.FULL);
  }
}
