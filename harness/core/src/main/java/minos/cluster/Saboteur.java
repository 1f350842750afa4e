package minos.cluster;

/** Injects faults into the disk operations of a node. In method names, a "force" is an fsync. */
public interface Saboteur {
  /**
   * Executes a command: {@code crash POINT}, {@code slow MILLIS}, {@code full}, {@code fail},
   * {@code none}, {@code report}.
   *
   * @return the state of the node's faults after the command
   */
  Report obey(String command) throws FaultNotInjected;

  /** Makes the node crash the next time it reaches this point. */
  default Report crashAt(CrashPoint point) throws FaultNotInjected {
    return obey("crash " + point.label());
  }

  /** Delays each fsync. */
  default Report slowForces(long millis) throws FaultNotInjected {
    return obey("slow " + millis);
  }

  /** Makes the node's disk full. */
  default Report fillDisk() throws FaultNotInjected {
    return obey("full");
  }

  /** Makes the next fsync fail. */
  default Report failForce() throws FaultNotInjected {
    return obey("fail");
  }

  /** Ends all faults inside the node. */
  default Report desist() throws FaultNotInjected {
    return obey("none");
  }

  /** Whether faults can be set while the node's process is down. */
  default boolean hearsWhileGone() {
    return false;
  }

  /** Whether replies come from the server process itself, and so prove that it has started. */
  default boolean isInsideServer() {
    return true;
  }

  default Report report() throws FaultNotInjected {
    return obey("report");
  }

  /**
   * The node's active faults, and their effects since the process started.
   *
   * @param disk the disk mode, which says which writes survive a kill: {@code real} keeps all,
   *     {@code volatile} keeps synced writes, {@code torn} also keeps random unsynced writes
   * @param armed label of the pending crash point, or empty
   * @param slowed number of delayed fsyncs
   * @param failed number of failed disk operations
   */
  record Report(
      String disk, String armed, long slowMillis, boolean full, long slowed, long failed) {}
}
