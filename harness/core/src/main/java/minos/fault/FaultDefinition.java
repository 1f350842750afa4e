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
 * Declares how a {@link FaultType} is injected, selected, scheduled and trusted. It begins with
 * what is usual in its family, and is changed only while the type is declared. {@link FaultType}
 * explains the fields.
 */
public final class FaultDefinition {
  private static final Set<String> FEW = Set.of("one", "minority", "leader", "follower");

  final Family family;
  final Capability needs;
  final String summary;
  Optional<Capability> alsoNeeds = Optional.empty();
  Optional<String> operation;
  RequiredState requiredState;
  Predicate<String> targets;
  NodeAction action = node -> {};
  Optional<Function<Seed, NodeChange>> change = Optional.empty();
  Optional<Trouble> trouble = Optional.empty();
  ToLongFunction<Seed> troubleAmount =
      seed -> trouble.map(it -> seed.between(it.least(), it.most())).orElseThrow();
  Optional<Manner> manner = Optional.empty();
  boolean losesData;
  boolean isSurvived;
  boolean isSelectedWithFamily = true;
  DenseUse denseUse;
  int denseWeight = 1;
  Set<BugClass> provokes = Set.of();

  private FaultDefinition(Family family, Capability needs, String summary) {
    this.family = family;
    this.needs = needs;
    this.summary = summary;
    this.operation = Optional.of(family.operation).filter(name -> !name.isEmpty());
    this.requiredState = family.requiredState;
    this.denseUse = family.denseUse;
    this.targets = target -> family.has(FamilyTrait.HITS_MANY) || FEW.contains(target);
  }

  static FaultDefinition define(Family family, Capability needs, String summary) {
    return new FaultDefinition(family, needs, summary);
  }

  /** A partition between nodes. */
  static FaultDefinition partition(Manner manner, Capability needs, String summary) {
    FaultDefinition partition = define(Family.PARTITION, needs, summary);
    partition.manner = Optional.of(manner);
    return partition.dense(DenseUse.SEPARATE).provokes(BugClass.PARTITIONS);
  }

  static FaultDefinition packets(Trouble trouble) {
    return packets(trouble, trouble.summary());
  }

  static FaultDefinition packets(Trouble trouble, String summary) {
    FaultDefinition packets = define(Family.PACKETS, trouble.needs(), summary);
    packets.trouble = Optional.of(trouble);
    return packets;
  }

  static FaultDefinition kill(NodeAction action, Capability needs, String summary) {
    return define(Family.KILL, needs, summary).does(action);
  }

  static FaultDefinition crash(CrashPoint point, String when) {
    return define(Family.CRASH, Capability.CRASH_POINT, "crashes " + when)
        .changes(seed -> new NodeChange.Crash(point));
  }

  static FaultDefinition atCall(CallPoint.Then then, String summary) {
    FaultDefinition atCall = define(Family.CRASH, Capability.SYSTEM_CALLS, summary);
    atCall.operation = Optional.empty(); // the label tells the three apart
    return atCall
        .changes(seed -> NodeChanges.atCall(then, seed))
        .survived()
        .dense(DenseUse.AT_CALL)
        .provokes(BugClass.NARROW_WINDOWS);
  }

  static FaultDefinition wipe(NodeChange change, Capability needs, String summary) {
    FaultDefinition wipe = define(Family.WIPE, needs, summary).changes(seed -> change);
    wipe.losesData = true;
    return wipe.provokes(BugClass.LOST_DISKS);
  }

  static FaultDefinition corruption(FileCorruption corruption, String summary) {
    boolean isLog = corruption.file() == StoredFiles.Kind.LOG;
    FaultDefinition damage = define(Family.DISK, Capability.DISK_ROT, summary);
    damage.losesData = true;
    damage.requiredState = RequiredState.ANY;
    return damage
        .changes(seed -> new NodeChange.Corruption(corruption, seed.state()))
        .alsoNeeds(isLog ? Capability.LOG_FILES : Capability.SNAPSHOT_FILES)
        .dense(DenseUse.DAMAGE)
        .provokes(isLog ? BugClass.DAMAGED_LOGS : BugClass.DAMAGED_SNAPSHOTS);
  }

  static FaultDefinition members(NodeChange change, Capability needs, String summary) {
    return define(Family.MEMBERS, needs, summary)
        .changes(seed -> change)
        .provokes(BugClass.MEMBERSHIP);
  }

  FaultDefinition alsoNeeds(Capability more) {
    alsoNeeds = Optional.of(more);
    return this;
  }

  FaultDefinition operation(String name) {
    operation = Optional.of(name);
    return this;
  }

  FaultDefinition does(NodeAction onProcess) {
    action = onProcess;
    return this;
  }

  FaultDefinition changes(Function<Seed, NodeChange> draw) {
    change = Optional.of(draw);
    return this;
  }

  FaultDefinition troubleAmount(ToLongFunction<Seed> draw) {
    troubleAmount = draw;
    return this;
  }

  FaultDefinition hitsFew() {
    targets = FEW::contains;
    return this;
  }

  FaultDefinition hitsOne() {
    targets = "one"::equals;
    return this;
  }

  FaultDefinition survived() {
    isSurvived = true;
    return this;
  }

  FaultDefinition notWithFamily() {
    isSelectedWithFamily = false;
    return this;
  }

  FaultDefinition dense(DenseUse use) {
    denseUse = use;
    return this;
  }

  FaultDefinition denseWeight(int weight) {
    denseWeight = weight;
    return this;
  }

  FaultDefinition provokes(BugClass... bugs) {
    provokes = Set.of(bugs);
    return this;
  }
}
