package minos.cluster;

import minos.text.Labelled;

/**
 * A capability that some fault types require; {@link SystemUnderTest#lacks} lists a system's
 * missing capabilities.
 */
public enum Capability implements Labelled {
  /** Packets between nodes are dropped silently. */
  PARTITION,
  /** Packets between nodes are answered by a connection reset. */
  REJECT,
  /** Packets of clients are dropped at some nodes. */
  PARTITION_CLIENT,
  /** Some packets between nodes are lost. */
  PACKETS_LOSS,
  /** Packets between nodes are delayed. */
  PACKETS_DELAY,
  /**
   * Some packets between nodes are duplicated; or some connections are opened twice, with the same
   * data.
   */
  PACKETS_DUPLICATE,
  /** Packets between nodes are reordered or corrupted. */
  PACKETS_NETEM,
  /** Connections between nodes stay open, but carry data in one direction only. */
  PACKETS_HALF_OPEN,
  /** Data on individual connections is held back, then delivered or discarded. */
  HELD_DATA,
  /** Links between nodes have a low bandwidth. */
  PACKETS_RATE,
  /** A process is killed, and restarted with its disk. */
  KILL,
  /** A process is killed and never restarted. */
  KILL_FOR_GOOD,
  /** A process is paused. */
  PAUSE,
  /** A process is stopped gracefully. */
  STOP,
  /** The pod of a node is deleted, and another takes its place. */
  POD_DELETION,
  /** A node loses its whole disk. */
  WIPE,
  /** A node loses its whole disk, and is restarted at once under its old name. */
  WIPE_RESTART,
  /** A node loses all writes not yet fsynced. */
  POWER_LOSS,
  /** A node keeps a random part of the writes not yet fsynced. */
  TORN_WRITES,
  /** A process crashes at a named point of its protocol. */
  CRASH_POINT,
  /** The wall clock of a node jumps. */
  CLOCK_WALL,
  /** The clocks and timers of a node run too fast or too slow. */
  CLOCK_RATE,
  /** Files are corrupted while their process is down. */
  DISK_ROT,
  /** Minos knows which files of a node hold its log. */
  LOG_FILES,

  /** Minos knows which files of a node hold its snapshots. */
  SNAPSHOT_FILES,

  /** A disk is slow. */
  DISK_SLOW,
  /** A disk is full or fails. */
  DISK_TROUBLE,
  /** Members are removed and added. */
  MEMBERSHIP,
  /** Members lose and regain their votes, and transfer leadership. */
  MEMBER_ROLES,
  /** Non-voting members can be added. */
  LEARNERS,
  /** Leadership can be transferred to another member. */
  TRANSFER,
  /** Spare nodes are started, and join. */
  SPARES,
  /** The CPU time of a node is limited. */
  CPU,
  /** The memory of a node is limited to just above current use. */
  MEMORY,
  /** A node is restarted with another version of the store. */
  UPGRADE,
  /** The store defines faults of its own. */
  CUSTOM_FAULTS,
  /** A process is held or killed at a system call on its files. */
  SYSTEM_CALLS;

  /** Whether the capability needs support from the store, not just from its operating system. */
  public boolean needsHelp() {
    // OS_LEVEL includes LOG_FILES, SNAPSHOT_FILES, LEARNERS and TRANSFER, although they depend on
    // the store. They matter only together with DISK_ROT or MEMBER_ROLES, which OS_LEVEL omits.
    return !Capabilities.OS_LEVEL.contains(this);
  }
}
