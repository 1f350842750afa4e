package minos.cluster;

/** The network between the nodes of a cluster, which faults can partition and disturb. */
public interface Network {
  /**
   * Starts a partition, which cuts the links in the grudge; replaces an earlier partition.
   *
   * @return proof from inside the nodes that the partition holds and affects no other link
   * @throws FaultNotInjected if that cannot be proven
   */
  Evidence drop(Grudge grudge) throws FaultNotInjected;

  /**
   * Ends the partition. Changes only rules that Minos has added.
   *
   * @return numbers of dropped packets, and proof that all nodes reach one another
   */
  Evidence heal() throws FaultNotInjected;

  /**
   * Starts a packet fault, such as loss or delay, in addition to any partition; replaces an earlier
   * packet fault.
   *
   * @return measurements of the effect, and the mechanism used
   * @throws FaultNotInjected if the fault is not available here, or had no measurable effect
   */
  default Evidence disturb(Disturbance disturbance) throws FaultNotInjected {
    throw new FaultNotInjected("this network does not support packet faults: " + disturbance);
  }

  /**
   * Ends the packet fault. Changes only rules that Minos has added.
   *
   * @return the effect of the fault, and proof that it has ended
   */
  default Evidence calm() throws FaultNotInjected {
    return Evidence.of("this network has no packet faults");
  }
}
