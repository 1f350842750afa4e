package minos.cluster;

import minos.text.Labelled;

/**
 * A capability that some fault types require; {@link SystemUnderTest#lacks} lists a system's
 * missing capabilities.
 */
public enum Capability implements Labelled {
  /** Packets between nodes are dropped silently. */
  PARTITION(Group.OS_LEVEL),
  /** Packets between nodes are answered by a connection reset. */
  REJECT(Group.OS_LEVEL),
  /** Packets of clients are dropped at some nodes. */
  PARTITION_CLIENT(Group.OS_LEVEL),
  /** Some packets between nodes are lost. */
  PACKETS_LOSS(Group.OS_LEVEL),
  /** Packets between nodes are delayed. */
  PACKETS_DELAY(Group.OS_LEVEL),
  /**
   * Some packets between nodes are duplicated; or some connections are opened twice, with the same
   * data.
   */
  PACKETS_DUPLICATE(Group.OS_LEVEL),
  /** Packets between nodes are reordered or corrupted. */
  PACKETS_NETEM(Group.OS_LEVEL),
  /** Connections between nodes stay open, but carry data in one direction only. */
  PACKETS_HALF_OPEN(Group.OS_LEVEL),
  /** Data on individual connections is held back, then delivered or discarded. */
  HELD_DATA(Group.OTHER),
  /** Links between nodes have a low bandwidth. */
  PACKETS_RATE(Group.OS_LEVEL),
  /** A process is killed, and restarted with its disk. */
  KILL(Group.OS_LEVEL),
  /** A process is killed and never restarted. */
  KILL_FOR_GOOD(Group.STORE_DEPENDENT),
  /** A process is paused. */
  PAUSE(Group.OS_LEVEL),
  /** A process is stopped gracefully. */
  STOP(Group.OS_LEVEL),
  /** The pod of a node is deleted, and another takes its place. */
  POD_DELETION(Group.OTHER),
  /** A node loses its whole disk. */
  WIPE(Group.DISKS_AND_CLOCKS),
  /** A node loses its whole disk, and is restarted at once under its old name. */
  WIPE_RESTART(Group.DISKS_AND_CLOCKS),
  /** A node loses all writes not yet fsynced. */
  POWER_LOSS(Group.DISKS_AND_CLOCKS),
  /** A node keeps a random part of the writes not yet fsynced. */
  TORN_WRITES(Group.DISKS_AND_CLOCKS),
  /** A process crashes at a named point of its protocol. */
  CRASH_POINT(Group.STORE_DEPENDENT),
  /** The wall clock of a node jumps. */
  CLOCK_WALL(Group.DISKS_AND_CLOCKS),
  /** The clocks and timers of a node run too fast or too slow. */
  CLOCK_RATE(Group.DISKS_AND_CLOCKS),
  /** Files are corrupted while their process is down. */
  DISK_ROT(Group.DISKS_AND_CLOCKS),
  /** Minos knows which files of a node hold its log. */
  LOG_FILES(Group.OS_LEVEL),

  /** Minos knows which files of a node hold its snapshots. */
  SNAPSHOT_FILES(Group.OS_LEVEL),

  /** A disk is slow. */
  DISK_SLOW(Group.DISKS_AND_CLOCKS),
  /** A disk is full or fails. */
  DISK_TROUBLE(Group.DISKS_AND_CLOCKS),
  /** Members are removed and added. */
  MEMBERSHIP(Group.STORE_DEPENDENT),
  /** Members lose and regain their votes, and transfer leadership. */
  MEMBER_ROLES(Group.STORE_DEPENDENT),
  /** Non-voting members can be added. */
  LEARNERS(Group.OS_LEVEL),
  /** Leadership can be transferred to another member. */
  TRANSFER(Group.OS_LEVEL),
  /** Spare nodes are started, and join. */
  SPARES(Group.STORE_DEPENDENT),
  /** The CPU time of a node is limited. */
  CPU(Group.OS_LEVEL),
  /** The memory of a node is limited to just above current use. */
  MEMORY(Group.OS_LEVEL),
  /** A node is restarted with another version of the store. */
  UPGRADE(Group.STORE_DEPENDENT),
  /** The store defines faults of its own. */
  CUSTOM_FAULTS(Group.STORE_DEPENDENT),
  /** A process is held or killed at a system call on its files. */
  SYSTEM_CALLS(Group.OTHER);

  /** The set in {@link Capabilities} that has the capability. */
  enum Group {
    OS_LEVEL,
    DISKS_AND_CLOCKS,
    STORE_DEPENDENT,
    OTHER
  }

  final Group group;

  Capability(Group group) {
    this.group = group;
  }

  /** Whether the capability needs support from the store, not just from its operating system. */
  public boolean needsHelp() {
    return group != Group.OS_LEVEL;
  }
}
