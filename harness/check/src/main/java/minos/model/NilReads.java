package minos.model;

/** How to interpret a completed read that returned null. */
public enum NilReads {
  /** The read found nil: nothing was written yet, or the value was deleted. */
  ABSENT,
  /** The result of the read is unknown, so it fits any state, as in Knossos. */
  ANY
}
