package minos.fault;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import minos.cluster.CallPoint;
import minos.cluster.Capability;
import minos.cluster.CrashPoint;
import minos.cluster.Grudge.Manner;
import minos.cluster.StoredFiles;
import minos.cluster.Trouble;
import minos.fault.Fault.Family;
import minos.fault.target.TargetChooser.RequiredState;
import minos.generate.Seed;

/**
 * Declares how a {@link FaultType} is injected, selected, scheduled and counted as tested. Starts
 * with its family's defaults, and is mutated only in the type's declaration. {@link FaultType}
 * explains the fields. "Dense" refers to {@code --fault-schedule dense}.
 */
public final class FaultDefinition {
  private static final Set<String> MINORITY_TARGETS =
      Set.of("one", "minority", "leader", "follower");

  final Family family;
  final Capability requiredCapability;
  final String summary;
  Optional<Capability> extraCapability = Optional.empty();
  Optional<String> operationName;
  RequiredState requiredState;
  Predicate<String> targetFilter;
  NodeAction action = node -> {};
  Optional<Function<Seed, NodeChange>> changeFactory = Optional.empty();
  Optional<Trouble> packetFault = Optional.empty();
  ToLongFunction<Seed> packetFaultAmount =
      seed -> packetFault.map(it -> seed.between(it.least(), it.most())).orElseThrow();
  Optional<Manner> dropMode = Optional.empty();
  boolean losesData;
  boolean isSurvivable;
  boolean isSelectedWithFamily = true;
  DenseUse denseUse;
  int denseWeight = 1;
  Set<BugClass> provokedBugs = Set.of();

  private FaultDefinition(Family family, Capability requiredCapability, String summary) {
    this.family = family;
    this.requiredCapability = requiredCapability;
    this.summary = summary;
    this.operationName = Optional.of(family.injectOperation).filter(name -> !name.isEmpty());
    this.requiredState = family.requiredState;
    this.denseUse = family.denseUse;
    this.targetFilter =
        target -> family.has(FamilyTrait.HITS_MANY) || MINORITY_TARGETS.contains(target);
  }

  static FaultDefinition define(Family family, Capability requiredCapability, String summary) {
    return new FaultDefinition(family, requiredCapability, summary);
  }

  /** A partition between nodes; the manner says what happens to packets on a cut link. */
  static FaultDefinition partition(Manner manner, Capability requiredCapability, String summary) {
    FaultDefinition partition = define(Family.PARTITION, requiredCapability, summary);
    partition.dropMode = Optional.of(manner);
    return partition.denseUse(DenseUse.CUTS_OFF_NODES).provokes(BugClass.PARTITIONS);
  }

  static FaultDefinition packets(Trouble packetFault) {
    return packets(packetFault, packetFault.summary());
  }

  static FaultDefinition packets(Trouble packetFault, String summary) {
    FaultDefinition packets = define(Family.PACKETS, packetFault.needs(), summary);
    packets.packetFault = Optional.of(packetFault);
    return packets;
  }

  static FaultDefinition kill(NodeAction action, Capability requiredCapability, String summary) {
    return define(Family.KILL, requiredCapability, summary).withAction(action);
  }

  static FaultDefinition crash(CrashPoint point, String when) {
    return define(Family.CRASH, Capability.CRASH_POINT, "crashes " + when)
        .withChange(seed -> new NodeChange.Crash(point));
  }

  /** A fault that strikes when the server makes a system call on a file. */
  static FaultDefinition atSystemCall(CallPoint.Action callAction, String summary) {
    FaultDefinition atCall = define(Family.CRASH, Capability.SYSTEM_CALLS, summary);
    atCall.operationName = Optional.empty(); // use the type's label, not the family's operation
    return atCall
        .withChange(seed -> NodeChanges.atSystemCall(callAction, seed))
        .survivable()
        .denseUse(DenseUse.AT_CALL)
        .provokes(BugClass.NARROW_WINDOWS);
  }

  static FaultDefinition wipe(NodeChange change, Capability requiredCapability, String summary) {
    FaultDefinition wipe =
        define(Family.WIPE, requiredCapability, summary).withChange(seed -> change);
    wipe.losesData = true;
    return wipe.provokes(BugClass.LOST_DISKS);
  }

  static FaultDefinition corruption(FileCorruption corruption, String summary) {
    boolean isLog = corruption.fileKind() == StoredFiles.Kind.LOG;
    FaultDefinition definition = define(Family.DISK, Capability.DISK_ROT, summary);
    definition.losesData = true;
    definition.requiredState = RequiredState.ANY;
    return definition
        .withChange(seed -> new NodeChange.Corruption(corruption, seed.state()))
        .alsoNeeds(isLog ? Capability.LOG_FILES : Capability.SNAPSHOT_FILES)
        .denseUse(DenseUse.DAMAGE)
        .provokes(isLog ? BugClass.DAMAGED_LOGS : BugClass.DAMAGED_SNAPSHOTS);
  }

  static FaultDefinition members(NodeChange change, Capability requiredCapability, String summary) {
    return define(Family.MEMBERS, requiredCapability, summary)
        .withChange(seed -> change)
        .provokes(BugClass.MEMBERSHIP);
  }

  FaultDefinition alsoNeeds(Capability capability) {
    extraCapability = Optional.of(capability);
    return this;
  }

  FaultDefinition operationName(String name) {
    operationName = Optional.of(name);
    return this;
  }

  FaultDefinition withAction(NodeAction nodeAction) {
    action = nodeAction;
    return this;
  }

  FaultDefinition withChange(Function<Seed, NodeChange> generator) {
    changeFactory = Optional.of(generator);
    return this;
  }

  FaultDefinition packetFaultAmount(ToLongFunction<Seed> generator) {
    packetFaultAmount = generator;
    return this;
  }

  FaultDefinition hitsMinorityOnly() {
    targetFilter = MINORITY_TARGETS::contains;
    return this;
  }

  FaultDefinition hitsOneNode() {
    targetFilter = "one"::equals;
    return this;
  }

  FaultDefinition survivable() {
    isSurvivable = true;
    return this;
  }

  FaultDefinition notSelectedWithFamily() {
    isSelectedWithFamily = false;
    return this;
  }

  FaultDefinition denseUse(DenseUse use) {
    denseUse = use;
    return this;
  }

  FaultDefinition denseWeight(int weight) {
    denseWeight = weight;
    return this;
  }

  FaultDefinition provokes(BugClass... bugs) {
    provokedBugs = Set.of(bugs);
    return this;
  }
}
