package minos.run.loop;

import minos.run.trust.ClusterRecoveryCheck;

/** What is checked after the final reads. None of it is part of the history. */
public enum FinalCheck {
  NONE,
  /** Servers also answer operations other than reads: {@link FinalRequestCheck}. */
  REQUESTS,
  /** Like {@link #REQUESTS}, and the nodes also settle into a stable state. */
  REQUESTS_AND_SETTLING,
  /** The cluster recovers, even with a minority down: {@link ClusterRecoveryCheck}. */
  LIVENESS;

  /**
   * Whether {@link FinalRequestCheck} runs. Not with {@link #LIVENESS}: that check sends its own
   * requests, and requests sent before it would change its result.
   */
  boolean includesRequestCheck() {
    return this == REQUESTS || this == REQUESTS_AND_SETTLING;
  }
}
