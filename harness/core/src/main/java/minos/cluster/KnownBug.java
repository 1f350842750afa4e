package minos.cluster;

/**
 * A publicly known bug of a store.
 *
 * @param violation the symptom that clients see
 * @param report URL of the bug report
 */
public record KnownBug(String violation, String report) {
  @Override
  public String toString() {
    return violation + " (" + report + ")";
  }
}
