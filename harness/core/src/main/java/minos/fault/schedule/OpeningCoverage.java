package minos.fault.schedule;

import java.util.List;
import minos.cluster.Roles;
import minos.fault.FaultRecord;
import minos.fault.target.NamedPartitionShape;

/**
 * How far a store was tested by the two rounds of faults that open a run with {@code
 * --fault-schedule dense}: a blackout (all nodes lose power), and a long outage of the leader. For
 * a slow store they can take half of a run.
 *
 * @param hasBlackout whether all nodes lost power right after an acknowledged write
 * @param leaderOutageNanos the longest time for which a partition cut the leader off
 */
public record OpeningCoverage(boolean hasBlackout, long leaderOutageNanos) {
  public static final OpeningCoverage NONE =
      new OpeningCoverage(/* hasBlackout= */ false, /* leaderOutageNanos= */ 0);

  /** The coverage of a finished run. Only effective and observed faults count. */
  public static OpeningCoverage of(List<FaultRecord> faults, Roles roles) {
    List<FaultRecord> tested =
        faults.stream().filter(fault -> fault.effective() && fault.observed()).toList();
    return new OpeningCoverage(
        tested.stream().anyMatch(fault -> fault.isTotalPowerLoss(roles)),
        tested.stream()
            .filter(OpeningCoverage::cutsLeaderOff)
            .mapToLong(FaultRecord::activeNanos)
            .max()
            .orElse(0));
  }

  /**
   * A kill does not count, since only a live leader can wrongly serve requests after its lease has
   * expired.
   */
  private static boolean cutsLeaderOff(FaultRecord record) {
    return record.fault().type().isNodePartition()
        && record.fault().target() == NamedPartitionShape.LEADER;
  }

  public OpeningCoverage plus(OpeningCoverage other) {
    return new OpeningCoverage(
        hasBlackout || other.hasBlackout, Math.max(leaderOutageNanos, other.leaderOutageNanos));
  }

  public OpeningCoverage withPowerLossOfAllNodes() {
    return new OpeningCoverage(/* hasBlackout= */ true, leaderOutageNanos);
  }
}
