package minos.raft.flaw;

/** Who can observe a flaw. */
public enum FlawVisibility {
  /** The checkers that run after every step of the servers. */
  STEPS,
  /** Clients, because they get wrong replies. */
  CLIENTS,
  /** A comparison of disks and states at the end of a run. */
  DISKS,
  /** Clients, because requests are answered late or never, or cost too much. */
  SERVICE,
  /**
   * Only a test written for the flaw. An ordinary run cannot detect it, since correct servers stop
   * in the same situation.
   */
  SCENE
}
