package minos.workload;

/** Help texts of settings that several workloads share. */
final class SharedSettings {
  static final String PIPELINE_HELP =
      "number of clients that share a connection, without waiting for the responses to each"
          + " other's requests; for raft-kv, Redis and client programs (default: each has its own)";

  static final String SURGE_HELP =
      "rate multiplier while a fault starts or ends; all clients then use the"
          + " same object (default: 1, a steady load)";

  private SharedSettings() {}
}
