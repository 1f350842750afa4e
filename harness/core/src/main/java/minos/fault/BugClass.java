package minos.fault;

import java.util.List;
import java.util.stream.Stream;
import minos.untested.NotTested.Importance;

/**
 * Classes of bugs, each named after the types of faults that provoke it; the most frequently found
 * come first. A run reports which classes it has not tested for.
 */
public enum BugClass {
  PARTITIONS("partitions", Importance.HIGH, Remedy.LINKS),
  CRASHES("crashes", Importance.HIGH, Remedy.START),
  MISSING_FSYNC("power loss (shows a missing fsync)", Importance.HIGH, Remedy.DISKS),
  NARROW_WINDOWS("crashes at system calls", Importance.LOW, "run as plain processes on Linux"),
  PAUSES("pauses", Importance.HIGH, Remedy.START),
  DAMAGED_LOGS("damaged logs (show a missing checksum)", Importance.HIGH, Remedy.FILES),
  CLOCK_JUMPS(
      "clock jumps", Importance.HIGH, "if the store depends on clocks, run it in containers"),
  DELAYS("delayed packets", Importance.LOW, Remedy.LINKS),
  DAMAGED_SNAPSHOTS("damaged snapshots", Importance.LOW, Remedy.FILES),
  MEMBERSHIP("membership changes", Importance.LOW, Remedy.MEMBERS),
  FAILING_DISKS("full or failing disks", Importance.LOW, Remedy.DISKS),
  LOST_DISKS("lost disks", Importance.LOW, Remedy.MEMBERS),
  STOPS("graceful stops", Importance.HIGH, Remedy.START),
  CLOCK_DRIFT("drifting clocks", Importance.LOW, "run in containers with glibc"),
  UPGRADES("upgrades", Importance.LOW, "describe them in 'versions'");

  private static final class Remedy {
    static final String LINKS =
        "let servers reach their peers at {PORT.link}, or run in containers";
    static final String START = "let Minos start the servers";
    static final String DISKS = "run as plain processes on Linux, or in containers as root";
    static final String FILES = "name the store's files in 'files'";
    static final String MEMBERS = "describe the requests in 'members'";

    private Remedy() {}
  }

  private final String title;
  private final Importance importance;
  private final String remedy;

  BugClass(String title, Importance importance, String remedy) {
    this.title = title;
    this.importance = importance;
    this.remedy = remedy;
  }

  /** The topic of this class, with the fault types that provoke its bugs. */
  public FaultTopic topic() {
    List<FaultType> types =
        Stream.<FaultType>of(BuiltInFaultType.values())
            .filter(type -> type.definition().provokedBugs.contains(this))
            .toList();
    return new FaultTopic(title, importance, remedy, types);
  }
}
