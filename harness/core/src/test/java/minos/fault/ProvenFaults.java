package minos.fault;

import java.util.List;

/** Records of faults that were effective and observed. */
public final class ProvenFaults {
  private ProvenFaults() {}

  public static FaultRecord active(String label, FaultValue value) {
    return new FaultRecord(
        Fault.byLabel(label).orElseThrow(),
        value,
        0,
        new FaultRecord.Proof(0L, List.of("seen")),
        FaultRecord.Proof.NONE,
        List.of(),
        FaultRecord.StoreAvailability.NONE,
        FaultExposure.FULL);
  }

  public static FaultRecord healed(FaultRecord fault) {
    return new FaultRecord(
        fault.fault(),
        fault.value(),
        0,
        fault.injection(),
        new FaultRecord.Proof(1L, List.of("seen")),
        List.of(),
        fault.availability(),
        fault.exposure());
  }
}
