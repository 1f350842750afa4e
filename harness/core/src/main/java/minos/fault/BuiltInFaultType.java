package minos.fault;

import static minos.fault.FaultDefinition.atSystemCall;
import static minos.fault.FaultDefinition.corruption;
import static minos.fault.FaultDefinition.crash;
import static minos.fault.FaultDefinition.define;
import static minos.fault.FaultDefinition.kill;
import static minos.fault.FaultDefinition.members;
import static minos.fault.FaultDefinition.packets;
import static minos.fault.FaultDefinition.partition;
import static minos.fault.FaultDefinition.wipe;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.CallPoint;
import minos.cluster.Capability;
import minos.cluster.CrashPoint;
import minos.cluster.Grudge.Manner;
import minos.cluster.Node;
import minos.cluster.Trouble;
import minos.cluster.capability.HasPod;
import minos.cluster.capability.HasPowerSupply;
import minos.fault.Fault.Family;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.FaultTarget;

/**
 * The fault types that Minos can inject into any system that supports them. Add new types at the
 * end: the faults that a seed draws depend on the order.
 *
 * <p>{@code survivable} means that a correct store must neither stay down nor lose data. {@code
 * denseUse} and {@code denseWeight} are the role and the relative probability in {@code
 * --fault-schedule dense}. {@code notSelectedWithFamily} means that neither the family's name nor
 * {@code all} selects the type in {@code --faults}. In names, FORCE is an fsync, BALLOT a server's
 * term and vote, and CALL a system call.
 */
public enum BuiltInFaultType implements FaultType {
  PARTITION(
      partition(Manner.DROP, Capability.PARTITION, "partitions the network between nodes")
          .survivable()
          .denseWeight(2)),
  PARTITION_REJECT(
      partition(Manner.REJECT, Capability.REJECT, "partition that resets connections at once")
          .survivable()),
  PARTITION_FLAP(
      partition(
          Manner.FLAP, Capability.PARTITION, "partition that is healed and restored every 0.5 s")),
  PARTITION_DISCARD(
      partition(
              Manner.DISCARD,
              Capability.HELD_DATA,
              "partition that loses the data sent meanwhile, instead of delivering it late")
          .survivable()
          .notSelectedWithFamily()),
  PARTITION_CLIENT(
      define(Family.PARTITION, Capability.PARTITION_CLIENT, "clients cannot reach some nodes")),
  PARTITION_CLIENT_REPLIES(
      define(
          Family.PARTITION,
          Capability.PARTITION_CLIENT,
          "some nodes receive requests, but their responses are lost")),
  PACKETS_LOSS(packets(Trouble.LOSS)),
  PACKETS_DELAY(packets(Trouble.DELAY).survivable().denseWeight(4).provokes(BugClass.DELAYS)),
  /** Not selected with its family, since most stores have no leader during this fault. */
  PACKETS_LATE(
      packets(
              Trouble.DELAY,
              "delays packets by up to 1.5 s, so that nodes hear late of a new leader")
          .packetFaultAmount(NodeChanges::longDelayMillis)
          .notSelectedWithFamily()
          .provokes(BugClass.DELAYS)),
  PACKETS_DUPLICATE(packets(Trouble.DUPLICATE)),
  PACKETS_REORDER(packets(Trouble.REORDER)),
  PACKETS_CORRUPT(packets(Trouble.CORRUPT)),
  PACKETS_HALF_OPEN(packets(Trouble.HALF_OPEN)),
  PACKETS_RATE(packets(Trouble.RATE)),
  PACKETS_HOLD(
      packets(Trouble.HOLD).survivable().notSelectedWithFamily().provokes(BugClass.DELAYS)),
  KILL(
      kill(Node::kill, Capability.KILL, "kill -9, restarted later")
          .survivable()
          .denseWeight(3)
          .provokes(BugClass.CRASHES)),
  KILL_FOR_GOOD(
      kill(
              Node::killForGood,
              Capability.KILL_FOR_GOOD,
              "kill -9, never restarted; a majority stays up")
          .hitsMinorityOnly()
          .denseUse(DenseUse.OWN_ROUND)),
  PAUSE(
      define(Family.PAUSE, Capability.PAUSE, "SIGSTOP, later SIGCONT")
          .withAction(Node::pause)
          .survivable()
          .provokes(BugClass.PAUSES)),
  STOP(
      kill(Node::stop, Capability.STOP, "SIGTERM, restarted later")
          .survivable()
          .provokes(BugClass.STOPS)),
  POWER_LOSS(
      kill(
              node -> node.require(HasPowerSupply.class).losePower(),
              Capability.POWER_LOSS,
              "power loss: loses all writes not yet fsynced; restarted later")
          .operationName("lose-power")
          .survivable()
          .provokes(BugClass.CRASHES, BugClass.MISSING_FSYNC)),
  POWER_LOSS_TORN(
      kill(
              node -> node.require(HasPowerSupply.class).losePowerTearing(),
              Capability.TORN_WRITES,
              "power loss that keeps a random part of the writes not yet fsynced")
          .operationName("lose-power-torn")
          .survivable()
          .provokes(BugClass.CRASHES, BugClass.MISSING_FSYNC)),
  WIPE(
      wipe(
          NodeChange.SimpleChange.WIPE,
          Capability.WIPE,
          "kill -9 that also deletes the disk; rejoins as a new member")),
  /** Most stores do not survive this fault. */
  WIPE_RESTART(
      wipe(
              NodeChange.SimpleChange.WIPE_AND_RESTART,
              Capability.WIPE_RESTART,
              "kill -9 that also deletes the disk, then a restart under the old name, like a"
                  + " container without a volume; the reference store readmits it later")
          .notSelectedWithFamily()
          .denseUse(DenseUse.DAMAGE)),
  CRASH_BEFORE_LOG_FORCE(
      crash(CrashPoint.BEFORE_LOG_FORCE, "after appending log entries, before the fsync")),
  CRASH_AFTER_LOG_FORCE(
      crash(
          CrashPoint.AFTER_LOG_FORCE, "after the fsync of log entries, before acknowledging them")),
  CRASH_BEFORE_BALLOT_FORCE(
      crash(CrashPoint.BEFORE_BALLOT_FORCE, "after writing a vote, before the fsync")),
  CRASH_AFTER_BALLOT_FORCE(
      crash(CrashPoint.AFTER_BALLOT_FORCE, "after the fsync of a vote, before sending it")),
  CRASH_IN_SNAPSHOT(crash(CrashPoint.IN_SNAPSHOT, "while writing a snapshot")),
  CRASH_BEFORE_SNAPSHOT_NAMED(
      crash(
          CrashPoint.BEFORE_SNAPSHOT_NAMED,
          "after writing a snapshot, before renaming it into place")),
  CRASH_AFTER_SNAPSHOT_NAMED(
      crash(
          CrashPoint.AFTER_SNAPSHOT_NAMED,
          "after renaming a snapshot into place, before the fsync")),
  CLOCK_JUMP(
      define(Family.CLOCK, Capability.CLOCK_WALL, "the wall clock jumps")
          .withChange(NodeChanges::clockJump)
          .survivable()
          .provokes(BugClass.CLOCK_JUMPS)),
  CLOCK_STROBE(
      define(Family.CLOCK, Capability.CLOCK_WALL, "the wall clock jumps back and forth")
          .withChange(NodeChanges::clockStrobe)
          .survivable()
          .provokes(BugClass.CLOCK_JUMPS)),
  CLOCK_FAST(
      define(Family.CLOCK, Capability.CLOCK_RATE, "clocks and timers run too fast")
          .withChange(seed -> NodeChanges.FAST_CLOCK)
          .provokes(BugClass.CLOCK_DRIFT)),
  CLOCK_SLOW(
      define(Family.CLOCK, Capability.CLOCK_RATE, "clocks and timers run too slowly")
          .withChange(seed -> NodeChanges.SLOW_CLOCK)
          .provokes(BugClass.CLOCK_DRIFT)),
  DISK_FLIP_LOG(
      corruption(FileCorruption.FLIP_LOG, "flips one bit of the log while the node is down")
          .survivable()
          .denseWeight(4)),
  DISK_FLIP_SNAPSHOT(
      corruption(FileCorruption.FLIP_SNAPSHOT, "flips one bit of a snapshot while the node is down")
          .survivable()),
  /** A correct store need not survive this: a truncated log looks like a torn write. */
  DISK_TRUNCATE_LOG(
      corruption(FileCorruption.TRUNCATE_LOG, "truncates the log while the node is down")),
  DISK_TRUNCATE_SNAPSHOT(
      corruption(FileCorruption.TRUNCATE_SNAPSHOT, "truncates a snapshot while the node is down")
          .survivable()),
  DISK_REVERT_LOG(
      corruption(
              FileCorruption.REVERT_LOG,
              "puts back an older copy of a log file while the node is down")
          .notSelectedWithFamily()),
  DISK_REVERT_SNAPSHOT(
      corruption(
              FileCorruption.REVERT_SNAPSHOT,
              "puts back an older copy of a snapshot while the node is down")
          .notSelectedWithFamily()),
  DISK_SLOW(
      define(Family.DISK, Capability.DISK_SLOW, "every fsync takes longer")
          .withChange(seed -> new NodeChange.SlowFsyncs(/* millis= */ seed.between(20, 400)))),
  DISK_FULL(
      define(Family.DISK, Capability.DISK_TROUBLE, "no file can grow (ENOSPC)")
          .withChange(seed -> NodeChange.SimpleChange.FULL)
          .provokes(BugClass.FAILING_DISKS)),
  DISK_FAIL(
      define(Family.DISK, Capability.DISK_TROUBLE, "one fsync fails (EIO)")
          .withChange(seed -> NodeChange.SimpleChange.FAIL)
          .provokes(BugClass.FAILING_DISKS)),
  MEMBERS_REMOVE(
      members(
              NodeChange.SimpleChange.REMOVE,
              Capability.MEMBERSHIP,
              "removes several members at the same time, and adds them again later")
          .survivable()),
  MEMBERS_REPLACE(
      members(
          NodeChange.SimpleChange.REPLACE,
          Capability.MEMBERSHIP,
          "two administrators remove and add a member at the same time")),
  MEMBERS_DEMOTE(
      members(
              NodeChange.SimpleChange.DEMOTE,
              Capability.MEMBER_ROLES,
              "removes voters in one change and adds them back as learners; promotes them later")
          .alsoNeeds(Capability.LEARNERS)),
  MEMBERS_TRANSFER(
      members(
              NodeChange.SimpleChange.TRANSFER,
              Capability.MEMBER_ROLES,
              "transfers leadership to the chosen nodes at the same time")
          .alsoNeeds(Capability.TRANSFER)
          .survivable()),
  MEMBERS_JOIN(
      members(
              NodeChange.SimpleChange.JOIN,
              Capability.SPARES,
              "starts a spare node, and adds it to the members for good")
          .hitsOneNode()
          .survivable()
          .notSelectedWithFamily()),
  CPU_THROTTLE(
      define(Family.RESOURCES, Capability.CPU, "limits a node to about a tenth of a processor")
          .withChange(NodeChanges::cpuLimit)
          .operationName("throttle-cpu")
          .denseUse(DenseUse.BACKGROUND)),
  MEMORY_LIMIT(
      define(Family.RESOURCES, Capability.MEMORY, "limits memory to just above current use")
          .withChange(NodeChanges::memoryLimit)
          .operationName("limit-memory")),
  UPGRADE(
      define(
              Family.UPGRADE,
              Capability.UPGRADE,
              "restarts one node after the other with the next version of the store")
          .survivable()
          .provokes(BugClass.UPGRADES)),
  DELETE_POD(
      kill(
              node -> node.require(HasPod.class).deletePod(),
              Capability.POD_DELETION,
              "a new pod at a new address")
          .notSelectedWithFamily()
          .provokes(BugClass.CRASHES)),
  CRASH_AT_CALL(
      atSystemCall(
              CallPoint.Action.KILL,
              "kill -9 before or after a system call on a file, such as a rename")
          .denseWeight(2)),
  POWER_LOSS_AT_CALL(
      atSystemCall(
              CallPoint.Action.POWER_LOSS, "power loss before or after a system call on a file")
          .denseWeight(3)),
  STALL_AT_CALL(
      atSystemCall(
          CallPoint.Action.GO_ON,
          "holds one thread at a system call on a file, mostly for up to 3 s")),
  ERROR_AT_CALL(
      atSystemCall(
              CallPoint.Action.FAIL,
              "fails one write, sync, creation or rename of a file (ENOSPC); restarted later")
          .notSelectedWithFamily()
          .provokes(BugClass.NARROW_WINDOWS, BugClass.FAILING_DISKS)
          .denseWeight(2));

  /** Cached, since a hunt looks faults up by name hundreds of times per generated test. */
  private static final Map<BuiltInFaultType, List<Fault>> FAULTS = new ConcurrentHashMap<>();

  private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

  @SuppressWarnings("ImmutableEnumChecker") // mutated only while the constants are built
  private final FaultDefinition definition;

  BuiltInFaultType(FaultDefinition definition) {
    this.definition = definition;
  }

  @Override
  public String label() {
    return label;
  }

  @Override
  public FaultDefinition definition() {
    return definition;
  }

  /**
   * Whether the fault reverts a file to an older copy. A store cannot detect this from the file
   * alone.
   */
  public boolean revertsFile() {
    return this == DISK_REVERT_LOG || this == DISK_REVERT_SNAPSHOT;
  }

  /** The type of the faults that do this at a system call. */
  public static BuiltInFaultType ofCallAction(CallPoint.Action action) {
    return switch (action) {
      case KILL -> CRASH_AT_CALL;
      case POWER_LOSS, TORN_WRITE -> POWER_LOSS_AT_CALL;
      case GO_ON -> STALL_AT_CALL;
      case FAIL, NO_SPACE, FULL_DISK, SHORT_WRITE, FAILED_SYNC, IO_ERROR -> ERROR_AT_CALL;
    };
  }

  /**
   * Returns the target's weight, but 0 for an upgrade of only some nodes, because operators usually
   * upgrade all.
   */
  @Override
  public int weight(FaultTarget target) {
    return this == UPGRADE && target != AutomaticTargetNodes.ALL ? 0 : target.weight();
  }

  @Override
  public List<Fault> faults() {
    return FAULTS.computeIfAbsent(this, type -> FaultType.super.faults());
  }
}
