package minos.cluster;

/** How Minos can query a node's local state with {@link Client#STATE}. */
public enum StateRequest {
  NONE,
  /** One request returns a summary of the state, such as an index or a hash. */
  WHOLE,
  /** Each key is read locally. */
  BY_KEY
}
