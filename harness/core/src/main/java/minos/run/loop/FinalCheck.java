package minos.run.loop;

import minos.run.trust.ClusterRecoveryCheck;

/** What is checked after the final reads. None of it is part of the history. */
public enum FinalCheck {
  NONE,
  /** Servers answer other operations than reads, too: {@link FinalRequestCheck}. */
  REQUESTS,
  /** Like {@link #REQUESTS}, and the nodes settle. */
  REQUESTS_AND_SETTLING,
  /** The cluster recovers, also with a minority down: {@link ClusterRecoveryCheck}. */
  LIVENESS;

  /** A check of liveness sends its own requests. Others before it would change what it finds. */
  boolean sendsRequests() {
    return this == REQUESTS || this == REQUESTS_AND_SETTLING;
  }
}
