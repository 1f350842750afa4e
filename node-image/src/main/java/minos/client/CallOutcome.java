package minos.client;

import minos.kv.Reply;

/** The outcome of a client's call, as far as the client can know it. */
public sealed interface CallOutcome {
  /** The call succeeded with this reply. */
  record Ok(Reply reply) implements CallOutcome {}

  /** The admin request succeeded; {@code cluster} is the resulting state. */
  record Administered(ClusterView cluster) implements CallOutcome {}

  /** The call had no effect and never will have. */
  record Rejected(String why) implements CallOutcome {}

  /** The call may have taken effect, or may still do so. */
  record Indeterminate(String why) implements CallOutcome {}
}
