package minos.run.trust;

import static minos.fault.BuiltInFaultType.CLOCK_FAST;
import static minos.fault.BuiltInFaultType.CLOCK_JUMP;
import static minos.fault.BuiltInFaultType.CLOCK_SLOW;
import static minos.fault.BuiltInFaultType.CLOCK_STROBE;
import static minos.fault.BuiltInFaultType.DELETE_POD;
import static minos.fault.BuiltInFaultType.DISK_FAIL;
import static minos.fault.BuiltInFaultType.DISK_FLIP_LOG;
import static minos.fault.BuiltInFaultType.DISK_FLIP_SNAPSHOT;
import static minos.fault.BuiltInFaultType.DISK_FULL;
import static minos.fault.BuiltInFaultType.DISK_REVERT_LOG;
import static minos.fault.BuiltInFaultType.DISK_REVERT_SNAPSHOT;
import static minos.fault.BuiltInFaultType.DISK_TRUNCATE_LOG;
import static minos.fault.BuiltInFaultType.DISK_TRUNCATE_SNAPSHOT;
import static minos.fault.BuiltInFaultType.KILL;
import static minos.fault.BuiltInFaultType.MEMBERS_DEMOTE;
import static minos.fault.BuiltInFaultType.MEMBERS_JOIN;
import static minos.fault.BuiltInFaultType.MEMBERS_REMOVE;
import static minos.fault.BuiltInFaultType.MEMBERS_REPLACE;
import static minos.fault.BuiltInFaultType.MEMBERS_TRANSFER;
import static minos.fault.BuiltInFaultType.PACKETS_DELAY;
import static minos.fault.BuiltInFaultType.PACKETS_HOLD;
import static minos.fault.BuiltInFaultType.PACKETS_LATE;
import static minos.fault.BuiltInFaultType.PARTITION;
import static minos.fault.BuiltInFaultType.PARTITION_DISCARD;
import static minos.fault.BuiltInFaultType.PARTITION_FLAP;
import static minos.fault.BuiltInFaultType.PARTITION_REJECT;
import static minos.fault.BuiltInFaultType.PAUSE;
import static minos.fault.BuiltInFaultType.POWER_LOSS;
import static minos.fault.BuiltInFaultType.POWER_LOSS_TORN;
import static minos.fault.BuiltInFaultType.STOP;
import static minos.fault.BuiltInFaultType.UPGRADE;
import static minos.fault.BuiltInFaultType.WIPE;
import static minos.fault.BuiltInFaultType.WIPE_RESTART;

import java.util.List;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.untested.NotTested.Importance;

/**
 * Types of faults that provoke the same bugs, as users think of them. A run has tested a topic if
 * one of its types was effective and observed.
 *
 * @param types the first one is the usual one
 * @param toEnable what a described store usually needs for it
 */
record FaultTopic(String name, Importance importance, String toEnable, List<FaultType> types) {
  private static final String LINKS =
      "let servers reach their peers at {PORT.link}, or run in containers";
  private static final String DISKS = "run in containers, as root: add 'image' or 'build'";
  private static final String FILES = "name the store's files in 'files'";
  private static final String MEMBERS = "describe the requests in 'members'";

  static final FaultTopic PARTITIONS =
      high("partitions", LINKS, PARTITION, PARTITION_REJECT, PARTITION_FLAP, PARTITION_DISCARD);
  static final FaultTopic DAMAGED_SNAPSHOTS =
      low(
          "damaged snapshots",
          FILES,
          DISK_FLIP_SNAPSHOT,
          DISK_TRUNCATE_SNAPSHOT,
          DISK_REVERT_SNAPSHOT);

  /** Those that find most bugs first. */
  static final List<FaultTopic> BUILT_IN =
      List.of(
          PARTITIONS,
          high(
              "crashes",
              "let Minos start the servers",
              KILL,
              POWER_LOSS,
              POWER_LOSS_TORN,
              DELETE_POD),
          high("power loss (shows a missing fsync)", DISKS, POWER_LOSS, POWER_LOSS_TORN),
          high("pauses", "let Minos start the servers", PAUSE),
          high(
              "damaged logs (show a missing checksum)",
              FILES,
              DISK_FLIP_LOG,
              DISK_TRUNCATE_LOG,
              DISK_REVERT_LOG),
          high(
              "clock jumps",
              "if the store depends on clocks, run it in containers",
              CLOCK_JUMP,
              CLOCK_STROBE),
          low("delayed packets", LINKS, PACKETS_DELAY, PACKETS_LATE, PACKETS_HOLD),
          DAMAGED_SNAPSHOTS,
          low(
              "membership changes",
              MEMBERS,
              MEMBERS_REMOVE,
              MEMBERS_REPLACE,
              MEMBERS_JOIN,
              MEMBERS_DEMOTE,
              MEMBERS_TRANSFER),
          low("full or failing disks", DISKS, DISK_FULL, DISK_FAIL),
          low("lost disks", MEMBERS, WIPE, WIPE_RESTART),
          high("graceful stops", "let Minos start the servers", STOP),
          low("drifting clocks", "run in containers with glibc", CLOCK_FAST, CLOCK_SLOW),
          low("upgrades", "describe them in 'versions'", UPGRADE));

  private static FaultTopic high(String name, String toEnable, FaultType... types) {
    return new FaultTopic(name, Importance.HIGH, toEnable, List.of(types));
  }

  private static FaultTopic low(String name, String toEnable, FaultType... types) {
    return new FaultTopic(name, Importance.LOW, toEnable, List.of(types));
  }

  /** A fault that the description defines. */
  static FaultTopic custom(FaultType type) {
    return high("the fault " + type.label(), "define it for a role that faults hit", type);
  }

  Fault.Family family() {
    return types.getFirst().family();
  }

  boolean has(Fault fault) {
    return types.contains(fault.type());
  }
}
