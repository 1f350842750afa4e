package minos.cluster;

/** Limits the CPU and memory of a node. */
public interface Resources {
  /**
   * Limits the node to a fraction of one processor.
   *
   * @param fraction more than 0; 1 or more is no limit
   * @return the limit as reported by the node's operating system
   */
  Evidence limitCpu(double fraction) throws FaultNotInjected;

  /** Whether the memory of the node can be limited. */
  boolean limitsMemory();

  /**
   * Limits the memory of the node.
   *
   * @param bytes the headroom above current use; negative for no limit
   * @return the limit as reported by the node's operating system
   */
  Evidence limitMemory(long bytes) throws FaultNotInjected;
}
