package minos.cluster;

/**
 * A publicly known bug of a store.
 *
 * @param violation what clients see, in words
 * @param report address of the public report
 */
public record KnownBug(String violation, String report) {
  @Override
  public String toString() {
    return violation + " (" + report + ")";
  }
}
