package minos.cluster;

/**
 * A violation of a system's own invariants, detected inside the system.
 *
 * @param property name of the invariant: {@code Election Safety}
 * @param what description of the violation
 * @param nanos when it was detected, in the time of the cluster
 */
public record Sighting(String property, String what, long nanos) {

  /** Describes the violation for users. */
  public String sentence() {
    return "The nodes violated an invariant of their protocol, %s: %s.".formatted(property, what);
  }
}
