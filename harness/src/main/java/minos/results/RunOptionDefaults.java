package minos.results;

/** Default values of the options of {@code minos run}. */
public final class RunOptionDefaults {
  public static final String SYSTEM = "raft-kv";
  public static final String WORKLOAD = "register";
  public static final String NODES = "5";
  public static final String FAULTS = "partition,kill,pause";
  public static final String TIME = "30s";
  public static final String CONCURRENCY = "10";
  public static final String RATE = "100";
  public static final String KEYS = "5";

  private RunOptionDefaults() {}
}
