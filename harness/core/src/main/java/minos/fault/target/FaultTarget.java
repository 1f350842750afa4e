package minos.fault.target;

/** What a fault hits: nodes, or the links that a partition cuts. */
public sealed interface FaultTarget permits PartitionShape, RolePair, TargetNodes {
  /** The target's name, as users write it. */
  String label();

  /** A description for lists and help. */
  String summary();

  /** How often this target is drawn, relative to others; 0 if users must request it by name. */
  int weight();

  /** Whether the current leader must be known to choose the nodes. */
  boolean needsLeader();
}
