package minos.hunt;

/**
 * The workload and the faults of a trial.
 *
 * @param faults in {@code --faults} syntax, or {@link #SWARM}
 */
public record TrialConditions(String workload, String faults) {
  /** Lets the seed choose the faults and the cluster. */
  public static final String SWARM = "swarm";
}
