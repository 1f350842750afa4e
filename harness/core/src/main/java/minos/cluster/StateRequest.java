package minos.cluster;

/** How a description lets Minos ask one node for its own state, by {@link Client#STATE}. */
public enum StateRequest {
  NONE,
  /** By one answer, such as an index or a hash. */
  WHOLE,
  /** By a local read of each key. */
  BY_KEY
}
