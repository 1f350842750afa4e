package minos.raft.flaw;

/** Who can observe a flaw: a bug that is planted in the reference store. */
public enum FlawVisibility {
  /** The invariant checkers, which run after every server step. */
  STEPS,
  /** Clients, because they get wrong replies. */
  CLIENTS,
  /** A comparison of disks and states at the end of a run. */
  DISKS,
  /** Clients, as degraded service: slow, missing or overly costly responses. */
  SERVICE,
  /**
   * Only a dedicated test scenario. Ordinary runs cannot expose the flaw, because its trigger also
   * halts correct servers.
   */
  SCENE
}
