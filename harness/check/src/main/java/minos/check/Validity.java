package minos.check;

/** The result of a check, in order of increasing severity. */
public enum Validity {
  VALID,
  UNKNOWN,
  INVALID;

  /** Combines two results: invalid outranks unknown, which outranks valid. */
  public Validity and(Validity other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
