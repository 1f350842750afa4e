package minos.check;

/**
 * The result of a check: valid, invalid or unknown. If results are combined, the later constant
 * wins.
 */
public enum Validity {
  VALID,
  UNKNOWN,
  INVALID;

  /** Combines two results: invalid outranks unknown, which outranks valid. */
  public Validity and(Validity other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
