package minos.fault;

import java.util.List;

/** Records of faults that were effective and observed. */
public final class ProvenFaults {
  private ProvenFaults() {}

  public static FaultRecord active(String label, FaultValue value) {
    return active(label, value, "seen");
  }

  /** A flipped bit in the log of n2, after which that node is in this state. */
  public static FaultRecord damage(String state) {
    return active("disk-flip-log-n2", new FaultValue.Nodes(List.of("n2")), "n2: flipped; " + state);
  }

  private static FaultRecord active(String label, FaultValue value, String evidence) {
    return new FaultRecord(
        Fault.byLabel(label).orElseThrow(),
        value,
        0,
        new FaultRecord.Proof(0L, List.of(evidence)),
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
