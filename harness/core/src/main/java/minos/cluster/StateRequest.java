package minos.cluster;

/** How a description lets Minos ask one node for its own state, by {@link Client#STATE}. */
public enum StateRequest {
  NONE,
  /** One request returns a summary of the state, such as an index or a hash. */
  WHOLE,
  /** Each key is read locally. */
  BY_KEY
}
