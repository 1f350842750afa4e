package minos.cluster;

/** The faults that a store defines itself, by the names in {@link SystemUnderTest#customFaults}. */
public interface CustomFaults {
  /**
   * Injects a fault.
   *
   * @return evidence that it took effect
   * @throws FaultNotInjected with the failed command's last output
   */
  Evidence inject(String fault, Node node) throws FaultNotInjected;

  /**
   * Heals a fault, even if its injection failed.
   *
   * @return evidence that it is healed
   */
  Evidence heal(String fault, Node node) throws FaultNotInjected;
}
