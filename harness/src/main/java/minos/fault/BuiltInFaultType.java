package minos.fault;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import minos.cluster.Capability;
import minos.cluster.CrashPoint;
import minos.cluster.Grudge.Manner;
import minos.cluster.Node;
import minos.cluster.Trouble;
import minos.fault.Fault.Family;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.FaultTarget;
import minos.fault.target.TargetChooser.RequiredState;
import minos.generate.Seed;

/** The types of faults that Minos can inject into any system that supports them. */
public enum BuiltInFaultType implements FaultType {
  PARTITION(Family.PARTITION, Capability.PARTITION, "partitions the network between nodes"),
  PARTITION_REJECT(
      Family.PARTITION, Capability.REJECT, "partition that resets connections at once"),
  PARTITION_FLAP(
      Family.PARTITION, Capability.PARTITION, "partition that is healed and restored every 0.5 s"),
  PARTITION_DISCARD(
      Family.PARTITION,
      Capability.HELD_DATA,
      "partition that loses the data sent meanwhile, instead of delivering it late"),
  PARTITION_CLIENT(
      Family.PARTITION, Capability.PARTITION_CLIENT, "clients cannot reach some nodes"),
  PARTITION_CLIENT_REPLIES(
      Family.PARTITION,
      Capability.PARTITION_CLIENT,
      "some nodes receive requests, but their responses are lost"),
  PACKETS_LOSS(Trouble.LOSS),
  PACKETS_DELAY(Trouble.DELAY),
  PACKETS_LATE(
      Family.PACKETS,
      Capability.PACKETS_DELAY,
      "delays packets by up to 1.5 s, so that nodes hear late of a new leader",
      Optional.of(Trouble.DELAY),
      node -> {},
      BuiltInFaultType::noChange),
  PACKETS_DUPLICATE(Trouble.DUPLICATE),
  PACKETS_REORDER(Trouble.REORDER),
  PACKETS_CORRUPT(Trouble.CORRUPT),
  PACKETS_HALF_OPEN(Trouble.HALF_OPEN),
  PACKETS_RATE(Trouble.RATE),
  PACKETS_HOLD(Trouble.HOLD),
  KILL(Family.KILL, Node::kill, Capability.KILL, "kill -9, restarted later"),
  KILL_FOR_GOOD(
      Family.KILL,
      Node::killForGood,
      Capability.KILL_FOR_GOOD,
      "kill -9, never restarted; a majority stays up"),
  PAUSE(Family.PAUSE, Node::pause, Capability.PAUSE, "SIGSTOP, later SIGCONT"),
  STOP(Family.KILL, Node::stop, Capability.STOP, "SIGTERM, restarted later"),
  POWER_LOSS(
      Family.KILL,
      Node::losePower,
      Capability.POWER_LOSS,
      "power loss: loses all writes not yet fsynced; restarted later"),
  POWER_LOSS_TORN(
      Family.KILL,
      Node::losePowerTearing,
      Capability.TORN_WRITES,
      "power loss that keeps a random part of the writes not yet fsynced"),
  WIPE(
      Family.WIPE,
      Capability.WIPE,
      "kill -9 that also deletes the disk; rejoins as a new member",
      seed -> NodeChange.Plain.WIPE),
  WIPE_RESTART(
      Family.WIPE,
      Capability.WIPE_RESTART,
      "kill -9 that also deletes the disk, and a restart under the old name, as of a container"
          + " without a volume; readmitted as a new member later",
      seed -> NodeChange.Plain.WIPE_AND_RESTART),
  CRASH_BEFORE_LOG_FORCE(
      CrashPoint.BEFORE_LOG_FORCE, "after appending log entries, before the fsync"),
  CRASH_AFTER_LOG_FORCE(
      CrashPoint.AFTER_LOG_FORCE, "after the fsync of log entries, before acknowledging them"),
  CRASH_BEFORE_BALLOT_FORCE(
      CrashPoint.BEFORE_BALLOT_FORCE, "after writing a vote, before the fsync"),
  CRASH_AFTER_BALLOT_FORCE(
      CrashPoint.AFTER_BALLOT_FORCE, "after the fsync of a vote, before sending it"),
  CRASH_IN_SNAPSHOT(CrashPoint.IN_SNAPSHOT, "while writing a snapshot"),
  CRASH_BEFORE_SNAPSHOT_NAMED(
      CrashPoint.BEFORE_SNAPSHOT_NAMED, "after writing a snapshot, before renaming it into place"),
  CRASH_AFTER_SNAPSHOT_NAMED(
      CrashPoint.AFTER_SNAPSHOT_NAMED, "after renaming a snapshot into place, before the fsync"),
  CLOCK_JUMP(Family.CLOCK, Capability.CLOCK_WALL, "the wall clock jumps", NodeChanges::jump),
  CLOCK_STROBE(
      Family.CLOCK,
      Capability.CLOCK_WALL,
      "the wall clock jumps back and forth",
      NodeChanges::strobe),
  CLOCK_FAST(
      Family.CLOCK,
      Capability.CLOCK_RATE,
      "clocks and timers run too fast",
      seed -> NodeChanges.FAST_CLOCK),
  CLOCK_SLOW(
      Family.CLOCK,
      Capability.CLOCK_RATE,
      "clocks and timers run too slowly",
      seed -> NodeChanges.SLOW_CLOCK),
  DISK_FLIP_LOG(FileCorruption.FLIP_LOG, "flips one bit of the log while the node is down"),
  DISK_FLIP_SNAPSHOT(
      FileCorruption.FLIP_SNAPSHOT, "flips one bit of a snapshot while the node is down"),
  DISK_TRUNCATE_LOG(FileCorruption.TRUNCATE_LOG, "truncates the log while the node is down"),
  DISK_TRUNCATE_SNAPSHOT(
      FileCorruption.TRUNCATE_SNAPSHOT, "truncates a snapshot while the node is down"),
  DISK_REVERT_LOG(
      FileCorruption.REVERT_LOG, "puts back an older copy of a log file while the node is down"),
  DISK_REVERT_SNAPSHOT(
      FileCorruption.REVERT_SNAPSHOT,
      "puts back an older copy of a snapshot while the node is down"),
  DISK_SLOW(
      Family.DISK,
      Capability.DISK_SLOW,
      "every fsync takes longer",
      seed -> new NodeChange.SlowFsyncs(seed.between(20, 400))),
  DISK_FULL(
      Family.DISK,
      Capability.DISK_TROUBLE,
      "no file can grow (ENOSPC)",
      seed -> NodeChange.Plain.FULL),
  DISK_FAIL(
      Family.DISK, Capability.DISK_TROUBLE, "one fsync fails (EIO)", seed -> NodeChange.Plain.FAIL),
  MEMBERS_REMOVE(
      Family.MEMBERS,
      Capability.MEMBERSHIP,
      "removes several members at the same time, and adds them again later",
      seed -> NodeChange.Plain.REMOVE),
  MEMBERS_REPLACE(
      Family.MEMBERS,
      Capability.MEMBERSHIP,
      "two administrators remove and add a member at the same time",
      seed -> NodeChange.Plain.REPLACE),
  MEMBERS_DEMOTE(
      Family.MEMBERS,
      Capability.MEMBER_ROLES,
      "removes voters in one change and adds them back as learners; promotes them later",
      seed -> NodeChange.Plain.DEMOTE),
  MEMBERS_TRANSFER(
      Family.MEMBERS,
      Capability.MEMBER_ROLES,
      "transfers leadership to the chosen nodes at the same time",
      seed -> NodeChange.Plain.TRANSFER),
  MEMBERS_JOIN(
      Family.MEMBERS,
      Capability.SPARES,
      "starts a spare node, and adds it to the members for good",
      seed -> NodeChange.Plain.JOIN),
  CPU_THROTTLE(
      Family.RESOURCES,
      Capability.CPU,
      "limits a node to about a tenth of a processor",
      NodeChanges::cpu),
  MEMORY_LIMIT(
      Family.RESOURCES,
      Capability.MEMORY,
      "limits memory to just above current use",
      NodeChanges::memory),
  UPGRADE(
      Family.UPGRADE,
      Capability.UPGRADE,
      "restarts one node after the other with the next version of the store"),
  DELETE_POD(Family.KILL, Node::deletePod, Capability.POD_DELETION, "a new pod at a new address");

  /** The names of operations that cannot be derived from the family or the label of their type. */
  private static final Map<BuiltInFaultType, String> OWN_OPERATIONS =
      Map.of(
          POWER_LOSS, "lose-power",
          POWER_LOSS_TORN, "lose-power-torn",
          CPU_THROTTLE, "throttle-cpu",
          MEMORY_LIMIT, "limit-memory");

  private static final Map<BuiltInFaultType, Manner> MANNERS =
      Map.of(
          PARTITION_REJECT,
          Manner.REJECT,
          PARTITION_FLAP,
          Manner.FLAP,
          PARTITION_DISCARD,
          Manner.DISCARD);

  private static final Set<String> FEW = Set.of("one", "minority", "leader", "follower");

  /** Kept, since a hunt looks faults up by name hundreds of times for each test that it draws. */
  private static final Map<BuiltInFaultType, List<Fault>> FAULTS = new ConcurrentHashMap<>();

  private final Family family;
  private final Capability needs;
  private final String summary;
  private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');
  private final Optional<Trouble> trouble;

  @SuppressWarnings("ImmutableEnumChecker") // a method reference without state
  private final NodeAction action;

  @SuppressWarnings("ImmutableEnumChecker") // a pure function
  private final Function<Seed, NodeChange> amount;

  BuiltInFaultType(
      Family family,
      Capability needs,
      String summary,
      Optional<Trouble> trouble,
      NodeAction action,
      Function<Seed, NodeChange> amount) {
    this.family = family;
    this.needs = needs;
    this.summary = summary;
    this.trouble = trouble;
    this.action = action;
    this.amount = amount;
  }

  BuiltInFaultType(Family family, Capability needs, String summary) {
    this(family, needs, summary, BuiltInFaultType::noChange);
  }

  /**
   * @param action what it does to a node's process
   */
  BuiltInFaultType(Family family, NodeAction action, Capability needs, String summary) {
    this(family, needs, summary, Optional.empty(), action, BuiltInFaultType::noChange);
  }

  /**
   * @param amount draws what it does to one node
   */
  BuiltInFaultType(
      Family family, Capability needs, String summary, Function<Seed, NodeChange> amount) {
    this(family, needs, summary, Optional.empty(), node -> {}, amount);
  }

  BuiltInFaultType(CrashPoint point, String when) {
    this(
        Family.CRASH,
        Capability.CRASH_POINT,
        "crashes " + when,
        seed -> new NodeChange.Crash(point));
  }

  BuiltInFaultType(FileCorruption corruption, String summary) {
    this(
        Family.DISK,
        Capability.DISK_ROT,
        summary,
        seed -> new NodeChange.Corruption(corruption, seed.state()));
  }

  BuiltInFaultType(Trouble trouble) {
    this(
        Family.PACKETS,
        trouble.needs(),
        trouble.summary(),
        Optional.of(trouble),
        node -> {},
        BuiltInFaultType::noChange);
  }

  @Override
  public Family family() {
    return family;
  }

  @Override
  public String label() {
    return label;
  }

  @Override
  public Capability needs() {
    return needs;
  }

  @Override
  public String summary() {
    return summary;
  }

  @Override
  public String operation() {
    return OWN_OPERATIONS.getOrDefault(
        this,
        switch (family) {
          case PARTITION -> "start-partition";
          case PACKETS -> "start-packets";
          case CLOCK -> "set-clock";
          case DISK -> "harm-disk";
          case CRASH -> "crash";
          case MEMBERS -> "change-members";
          case KILL, PAUSE, WIPE, RESOURCES, UPGRADE, CUSTOM -> label();
        });
  }

  @Override
  public Optional<Trouble> trouble() {
    return trouble;
  }

  /**
   * Most stores do not survive {@link #WIPE_RESTART}, and have no leader during {@link
   * #PACKETS_LATE}.
   */
  @Override
  public boolean isSelectedWithFamily() {
    return !Set.of(WIPE_RESTART, PACKETS_LATE, MEMBERS_JOIN, DELETE_POD).contains(this)
        && needs != Capability.HELD_DATA
        && !revertsFile();
  }

  /** A store that keeps no record elsewhere cannot notice such a fault. */
  public boolean revertsFile() {
    return this == DISK_REVERT_LOG || this == DISK_REVERT_SNAPSHOT;
  }

  @Override
  public long drawTrouble(Seed seed) {
    return this == PACKETS_LATE ? NodeChanges.lateMillis(seed) : FaultType.super.drawTrouble(seed);
  }

  @Override
  public NodeAction action() {
    return action;
  }

  @Override
  public NodeChange drawChange(Seed seed) {
    return amount.apply(seed);
  }

  @Override
  public Manner manner() {
    return MANNERS.getOrDefault(this, Manner.DROP);
  }

  @Override
  public boolean isBetweenNodes() {
    return this == PARTITION || MANNERS.containsKey(this);
  }

  /** Returns 0 for upgrades of some nodes only, because operators usually upgrade all nodes. */
  @Override
  public int weight(FaultTarget scope) {
    return this == UPGRADE && scope != AutomaticTargetNodes.ALL ? 0 : scope.weight();
  }

  @Override
  public List<Fault> faults() {
    return FAULTS.computeIfAbsent(this, BuiltInFaultType::namedFaults);
  }

  private List<Fault> namedFaults() {
    boolean many =
        switch (family) {
          case PARTITION, PACKETS, KILL, PAUSE, UPGRADE, CUSTOM -> this != KILL_FOR_GOOD;
          case CLOCK, DISK, CRASH, WIPE, MEMBERS, RESOURCES -> false;
        };
    return FaultType.super.faults().stream()
        .filter(
            fault -> many || (this == MEMBERS_JOIN ? Set.of("one") : FEW).contains(fault.variant()))
        .toList();
  }

  @Override
  public boolean losesData() {
    return needs == Capability.DISK_ROT || family == Family.WIPE;
  }

  @Override
  public RequiredState requiredState() {
    return switch (family) {
      case PARTITION, WIPE, MEMBERS -> RequiredState.ANY;
      case KILL, PAUSE -> RequiredState.UP;
      // Disturbed links to a node that is down cannot be proven.
      case PACKETS, CLOCK, CRASH, RESOURCES, UPGRADE, CUSTOM -> RequiredState.RUNNING;
      case DISK -> losesData() ? RequiredState.ANY : RequiredState.RUNNING;
    };
  }

  private static NodeChange noChange(Seed seed) {
    throw new IllegalStateException("the faults of this type have no change for each node");
  }
}
