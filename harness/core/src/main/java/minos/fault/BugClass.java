package minos.fault;

import java.util.List;
import java.util.stream.Stream;
import minos.untested.NotTested.Importance;
import minos.untested.Subjects;

/**
 * Classes of bugs, most common first. Each is named after the faults that trigger it, and has a
 * remedy that tells the user how to enable these faults. A run reports the classes it did not test.
 */
public enum BugClass {
  PARTITIONS("partitions", Importance.HIGH, Remedy.ROUTE_LINKS),
  CRASHES("crashes", Importance.HIGH, Remedy.START_SERVERS),
  MISSING_FSYNC(Subjects.POWER_LOSS, Importance.HIGH, Remedy.CONTROL_DISKS),
  NARROW_WINDOWS("crashes at system calls", Importance.LOW, "run as plain processes on Linux"),
  PAUSES("pauses", Importance.HIGH, Remedy.START_SERVERS),
  DAMAGED_LOGS("damaged logs (show a missing checksum)", Importance.HIGH, Remedy.NAME_FILES),
  CLOCK_JUMPS(
      "clock jumps", Importance.HIGH, "if the store depends on clocks, run it in containers"),
  DELAYS("delayed packets", Importance.LOW, Remedy.ROUTE_LINKS),
  DAMAGED_SNAPSHOTS("damaged snapshots", Importance.LOW, Remedy.NAME_FILES),
  MEMBERSHIP("membership changes", Importance.LOW, "describe the requests in 'members'"),
  FAILING_DISKS("full or failing disks", Importance.LOW, Remedy.CONTROL_DISKS),
  LOST_DISKS("lost disks", Importance.LOW, "promise 'empty-disk', or use 'members' in containers"),
  STOPS("graceful stops", Importance.HIGH, Remedy.START_SERVERS),
  CLOCK_DRIFT("drifting clocks", Importance.LOW, "run in containers with glibc"),
  UPGRADES("upgrades", Importance.LOW, "describe them in 'versions'");

  private static final class Remedy {
    static final String ROUTE_LINKS =
        "let servers reach their peers at {PORT.link}, or run in containers";
    static final String START_SERVERS = "let Minos start the servers";
    static final String CONTROL_DISKS =
        "run as plain processes on Linux, or in containers as root, without AIO";
    static final String NAME_FILES = "name the store's files in 'files'";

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

  /** The user-facing category, with the fault types that trigger these bugs. */
  public FaultTopic topic() {
    List<FaultType> types =
        Stream.<FaultType>of(BuiltInFaultType.values())
            .filter(type -> type.definition().provokedBugs.contains(this))
            .toList();
    return new FaultTopic(title, importance, remedy, types);
  }
}
