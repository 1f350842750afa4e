package minos.cluster.capability;

import java.util.Optional;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;

/** What a store is checked for, and what is known to be wrong with it. */
public interface StorePromises {
  /**
   * The workloads that the system supports, if it does not support this one; otherwise empty.
   *
   * @return the workloads that it supports, for the user; empty if this one is among them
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
   * The checks that replace those of a workload because the store promises less, as {@code
   * --checks} takes them; usually none.
   */
  default Optional<String> promisedChecks(String workload) {
    return Optional.empty();
  }

  /**
   * Why the store promises nothing under a family of faults, such as {@code kill}; usually empty.
   * Suites skip such cases, but users may still ask for them.
   */
  default Optional<String> promisesNothingUnder(String family) {
    return Optional.empty();
  }

  /**
   * Whether its simulated nodes run code that is not part of Minos. Then each run checks their
   * invariants, and Minos runs a seed twice to see that the code is deterministic.
   */
  default boolean simulatesForeignCode() {
    return false;
  }

  /** The known bug that explains a violation; empty if it is not known. */
  default Optional<KnownBug> explain(ObservedViolation violation) {
    return Optional.empty();
  }
}
