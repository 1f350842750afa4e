package minos.cluster.capability;

import java.util.Optional;

/** Which workloads a store serves, and what it guarantees. */
public interface StorePromises {
  /**
   * Refuses a workload that the system does not support.
   *
   * @return empty if the workload is supported; otherwise a text for the user that lists the
   *     supported workloads
   */
  default Optional<String> refuses(String workload) {
    return Optional.empty();
  }

  /**
   * The isolation level that the system promises for transactions, such as {@code serializable};
   * empty for strictly serializable.
   */
  default Optional<String> isolation() {
    return Optional.empty();
  }

  /**
   * Replacement checks for a workload, in {@code --checks} syntax, if the store has weaker
   * guarantees; usually empty.
   */
  default Optional<String> promisedChecks(String workload) {
    return Optional.empty();
  }

  /**
   * Why the store guarantees nothing under a family of faults, such as {@code kill}; usually empty.
   * Suites skip the family, but users can still select it.
   */
  default Optional<String> promisesNothingUnder(String family) {
    return Optional.empty();
  }
}
