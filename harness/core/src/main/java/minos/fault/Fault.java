package minos.fault;

import static minos.fault.DenseUse.BACKGROUND;
import static minos.fault.DenseUse.CUTS_OFF_NODES;
import static minos.fault.DenseUse.OWN_ROUND;
import static minos.fault.FamilyTrait.AFFECTS_LINKS;
import static minos.fault.FamilyTrait.HEALED_BY_RESTART;
import static minos.fault.FamilyTrait.HITS_MANY;
import static minos.fault.FamilyTrait.INSIDE_PROCESS;
import static minos.fault.FamilyTrait.KEEPS_PROCESSES;
import static minos.fault.FamilyTrait.KILLS_OR_PAUSES;
import static minos.fault.FamilyTrait.MUST_BE_TESTED;
import static minos.fault.FamilyTrait.NEEDS_PEERS;
import static minos.fault.FamilyTrait.NODE_BY_NODE;
import static minos.fault.FamilyTrait.STACKS_ON_NODE;
import static minos.fault.FamilyTrait.TAKES_NODES_DOWN;
import static minos.fault.target.TargetChooser.RequiredState.ANY;
import static minos.fault.target.TargetChooser.RequiredState.RUNNING;
import static minos.fault.target.TargetChooser.RequiredState.UP;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.CallPoint;
import minos.cluster.Capability;
import minos.cluster.Roles;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.ExplicitTargetNodes;
import minos.fault.target.FaultTarget;
import minos.fault.target.NamedPartitionShape;
import minos.fault.target.PartitionShape;
import minos.fault.target.RolePair;
import minos.fault.target.TargetChooser.RequiredState;
import minos.fault.target.TargetNodes;
import minos.generate.Generator.Invocation;
import minos.text.Labelled;

/** A fault to inject into a cluster; its target nodes are usually not chosen yet. */
public sealed interface Fault {
  /**
   * The field in which the history notes, by node, what a kill or a power loss may have
   * interrupted; see {@link minos.cluster.SystemCalls#lastRareCall}.
   */
  String LAST_CALLS = "lastCalls";

  /** Partitions the network between nodes. */
  record Partition(FaultType type, PartitionShape target) implements Fault {
    @Override
    public boolean appliesToNodeCount(int nodeCount) {
      return target.canPartition(nodeCount);
    }
  }

  /** Changes nodes or their links; its type says how. */
  record OnNodes(FaultType type, TargetNodes target) implements Fault {
    @Override
    public boolean appliesToNodeCount(int nodeCount) {
      int largestMinority = (nodeCount - 1) / 2;
      // Only a minority may lose data.
      return target.appliesToClusterSize(nodeCount)
          && (!losesData() || target.targetCountMax(nodeCount) <= largestMinority);
    }

    @Override
    public boolean losesData() {
      return type.losesData();
    }
  }

  /** Partitions the network between the nodes of two roles. */
  record BetweenRoles(FaultType type, RolePair target) implements Fault {
    @Override
    public boolean appliesToNodeCount(int nodeCount) {
      return true;
    }
  }

  /** A fault whose targets, majority and leader refer to one role: {@code kill-leader@storage}. */
  record InRole(Fault inner, String roleName) implements Fault {
    @Override
    public FaultType type() {
      return inner.type();
    }

    @Override
    public FaultTarget target() {
      return inner.target();
    }

    @Override
    public boolean appliesToNodeCount(int nodeCount) {
      return inner.appliesToNodeCount(nodeCount);
    }

    @Override
    public boolean losesData() {
      return inner.losesData();
    }

    @Override
    public String variant() {
      return inner.variant() + "@" + roleName;
    }
  }

  /**
   * A fault whose target nodes and strengths are already chosen, as in a script.
   *
   * @param original the unresolved fault
   */
  record Resolved(Fault original, FaultValue value) implements Fault {
    /** Resolves a fault with a value in its stored form; see {@link FaultValue#fromStored}. */
    public static Resolved fromStored(Fault original, Object stored) {
      return new Resolved(original, FaultValue.fromStored(original.family(), stored));
    }

    @Override
    public Set<String> namedNodes() {
      return value.nodes();
    }

    @Override
    public FaultType type() {
      return original.type();
    }

    @Override
    public FaultTarget target() {
      return original.target();
    }

    @Override
    public String variant() {
      return original.variant();
    }

    @Override
    public boolean appliesToNodeCount(int nodeCount) {
      return true;
    }

    @Override
    public Invocation operation() {
      return new Invocation(
          type().operationName(),
          /* key= */ null,
          value.storedForm(),
          Map.of("as", original.label()));
    }
  }

  /** A group of faults that one operation heals together. */
  enum Family implements Labelled {
    // Arguments: the operation that injects ("" for the label of the type), the one that heals,
    // the RequiredState of a target node, the DenseUse (how --fault-schedule dense uses the
    // family), and the FamilyTraits.
    PARTITION(
        "start-partition",
        "stop-partition",
        ANY,
        OWN_ROUND,
        Set.of(
            MUST_BE_TESTED,
            AFFECTS_LINKS,
            STACKS_ON_NODE,
            NEEDS_PEERS,
            HITS_MANY,
            KEEPS_PROCESSES)),
    // A packet fault cannot be proven on links to a node that is down.
    PACKETS(
        "start-packets",
        "stop-packets",
        RUNNING,
        BACKGROUND,
        Set.of(AFFECTS_LINKS, STACKS_ON_NODE, NEEDS_PEERS, HITS_MANY, KEEPS_PROCESSES)),
    KILL("", "start", UP, CUTS_OFF_NODES, Set.of(KILLS_OR_PAUSES, HITS_MANY, TAKES_NODES_DOWN)),
    PAUSE("", "resume", UP, CUTS_OFF_NODES, Set.of(KILLS_OR_PAUSES, HITS_MANY, KEEPS_PROCESSES)),
    CLOCK("set-clock", "reset-clock", RUNNING, BACKGROUND, Set.of(INSIDE_PROCESS)),
    DISK(
        "harm-disk",
        "heal-disk",
        RUNNING,
        OWN_ROUND,
        Set.of(MUST_BE_TESTED, INSIDE_PROCESS, HEALED_BY_RESTART)),
    CRASH(
        "crash",
        "restart",
        RUNNING,
        OWN_ROUND,
        Set.of(TAKES_NODES_DOWN, INSIDE_PROCESS, HEALED_BY_RESTART)),
    WIPE("", "readmit", ANY, OWN_ROUND, Set.of(NEEDS_PEERS, TAKES_NODES_DOWN)),
    MEMBERS(
        "change-members",
        "restore-members",
        ANY,
        OWN_ROUND,
        Set.of(MUST_BE_TESTED, STACKS_ON_NODE, NEEDS_PEERS)),
    RESOURCES("", "free-resources", RUNNING, OWN_ROUND, Set.of(HEALED_BY_RESTART)),
    UPGRADE("", "downgrade", RUNNING, OWN_ROUND, Set.of(MUST_BE_TESTED, HITS_MANY, NODE_BY_NODE)),
    CUSTOM("", "heal-custom", RUNNING, OWN_ROUND, Set.of(MUST_BE_TESTED, HITS_MANY, NODE_BY_NODE));

    /** The name of the operation that injects these faults; if empty, the type's label is used. */
    final String injectOperation;

    // The defaults for the types of this family.
    final RequiredState requiredState;
    final DenseUse denseUse;

    private final String healOperation;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable set
    private final Set<FamilyTrait> traits;

    Family(
        String injectOperation,
        String healOperation,
        RequiredState requiredState,
        DenseUse denseUse,
        Set<FamilyTrait> traits) {
      this.injectOperation = injectOperation;
      this.healOperation = healOperation;
      this.requiredState = requiredState;
      this.denseUse = denseUse;
      this.traits = traits;
    }

    public boolean has(FamilyTrait trait) {
      return traits.contains(trait);
    }

    /** The name of the operation in the history that heals these faults. */
    public String healOperation() {
      return healOperation;
    }
  }

  /** All built-in faults that users can select by name, except faults with explicit node lists. */
  static List<Fault> all() {
    return Arrays.stream(BuiltInFaultType.values())
        .flatMap(type -> type.faults().stream())
        .toList();
  }

  /** A fault that hits exactly these nodes. */
  static Fault onNodes(FaultType type, List<String> nodes) {
    return new OnNodes(type, new ExplicitTargetNodes(nodes));
  }

  /** Finds the built-in fault with this label. */
  static Optional<Fault> byLabel(String label) {
    return Arrays.stream(BuiltInFaultType.values())
        .flatMap(type -> type.findByLabel(label).stream())
        .findFirst();
  }

  /**
   * Finds the fault with a label from the files of a run. Any label of a custom fault is accepted,
   * since the store that defines it may have changed.
   */
  static Optional<Fault> fromRecordedLabel(String label) {
    return byLabel(label).or(() -> CustomFaultType.fromRecordedLabel(label));
  }

  FaultType type();

  /** The nodes or links that this fault hits. */
  FaultTarget target();

  /** Whether this fault has an effect in a cluster of that size. */
  boolean appliesToNodeCount(int nodeCount);

  /** Whether this fault can make nodes lose acknowledged data; see {@link FaultType#losesData}. */
  default boolean losesData() {
    return false;
  }

  /** The part of the label that names the targets: {@code halves}, {@code leader}. */
  default String variant() {
    return target().label();
  }

  /** How often this fault is drawn, relative to others; 0 if users must request it by name. */
  default int weight() {
    return type().weight(target());
  }

  default Family family() {
    return type().family();
  }

  /** The role this fault is confined to; empty if it may hit any node. */
  default Optional<String> role() {
    return unresolved() instanceof InRole confined
        ? Optional.of(confined.roleName())
        : Optional.empty();
  }

  /** The same fault, not confined to a role. */
  default Fault withoutRole() {
    return unresolved() instanceof InRole confined ? confined.inner() : unresolved();
  }

  /** Returns this fault without the nodes that were chosen for it. */
  default Fault unresolved() {
    return this instanceof Resolved(Fault original, FaultValue value) ? original : this;
  }

  /**
   * This fault with a random target, for when no leader is known: {@code kill-leader} becomes
   * {@code kill-one}.
   */
  default Fault leaderlessVariant() {
    if (!needsLeader()) {
      return this;
    }
    return switch (this) {
      case Partition(FaultType type, PartitionShape shape) ->
          new Partition(
              type,
              shape == NamedPartitionShape.FOLLOWERS
                  ? NamedPartitionShape.HALVES
                  : NamedPartitionShape.ONE);
      case OnNodes(FaultType type, TargetNodes nodes) ->
          new OnNodes(type, AutomaticTargetNodes.ONE);
      case InRole(Fault inner, String role) -> new InRole(inner.leaderlessVariant(), role);
      case BetweenRoles between -> between;
      case Resolved chosen -> chosen;
    };
  }

  /** Whether choosing the targets requires a known leader. */
  default boolean needsLeader() {
    return !(this instanceof Resolved) && target().needsLeader();
  }

  /** The capability that a system needs for this fault. */
  default Capability requiredCapability() {
    return type().requiredCapability();
  }

  /** The fault's name, as users write it: {@code partition-halves}. */
  default String label() {
    return type().label() + "-" + variant();
  }

  /** The operation in the history that injects this fault. */
  default Invocation operation() {
    String prefix = family().label() + "-";
    // The value is "halves" for partition-halves.
    String value = label().startsWith(prefix) ? label().substring(prefix.length()) : variant();
    return new Invocation(type().operationName(), /* key= */ null, value);
  }

  /**
   * Whether each role keeps a healthy majority: running, fully connected, and without one-way
   * links. False for faults that only slow nodes down.
   *
   * @param value the nodes that the fault hit
   */
  default boolean leavesMajority(FaultValue value, Roles roles) {
    return switch (family()) {
      // False for several roles, since Minos does not know which of them must reach one another.
      case PARTITION ->
          type().isNodePartition()
              && roles.faultTargets().size() == 1
              && value.grudge().leavesMajority(roles.mainRole().nodes());
      case KILL, PAUSE ->
          roles.faultTargets().stream()
              .allMatch(role -> {
                long hitCount = role.nodes().stream().filter(value.nodes()::contains).count();
                return 2 * hitCount < role.nodes().size();
              });
      case PACKETS, CLOCK, DISK, CRASH, WIPE, MEMBERS, RESOURCES, UPGRADE, CUSTOM -> false;
    };
  }

  /** The nodes that the fault names; none if they are yet to be chosen. */
  default Set<String> namedNodes() {
    return target() instanceof ExplicitTargetNodes(List<String> nodes)
        ? Set.copyOf(nodes)
        : Set.of();
  }

  /**
   * Whether this fault waits in the background until a server makes a certain system call, while
   * other faults proceed; see {@link minos.cluster.CallPoint.Timing#ARMED}.
   */
  default boolean isArmed() {
    return this instanceof Resolved resolved
        && resolved
            .value()
            .callPoints()
            .anyMatch(point -> point.timing() == CallPoint.Timing.ARMED);
  }
}
