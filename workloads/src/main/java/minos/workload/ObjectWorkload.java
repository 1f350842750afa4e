package minos.workload;

import java.util.Map;
import java.util.OptionalInt;
import minos.generate.Generator;
import minos.run.Workload;
import minos.run.WorkloadSettings;

/** A workload on a few objects of one kind: see {@link ObjectOperationGenerator}. */
interface ObjectWorkload extends Workload {
  String SURGE_SUMMARY =
      "how many times as high the rate is while a fault begins or ends; all clients then use the"
          + " same object (default: 1, a steady load)";

  ObjectOperationGenerator.Kind kind();

  @Override
  default Map<String, String> settings() {
    return Map.of(
        ReadsAfterWrites.SETTING,
        "number of additional reads by other clients after each successful change, and of each"
            + " object at the end (default: none)",
        WorkloadSettings.READ_FROM,
        "servers of raft-kv that answer reads: leader or all (default: leader)",
        WorkloadSettings.READS_PER_NODE,
        "average number of reads of a client at one node before it continues at another; at the"
            + " end, each object is read at every node (default: 10 if a store description has the"
            + " requests; otherwise clients leave a node only after an error)",
        WorkloadSettings.PIPELINE,
        "number of clients that share a connection, without waiting for the responses to each"
            + " other's requests; for raft-kv, Redis and client programs (default: each has its"
            + " own)",
        WorkloadSettings.SURGE,
        SURGE_SUMMARY);
  }

  @Override
  default Generator generator(Options options) {
    Generator operations = ObjectOperationGenerator.of(options, kind());
    boolean unusedChoice = options.settings().readsFromAll(); // rejects other values
    OptionalInt unusedReads = options.settings().readsPerNode();
    int unusedClients = options.settings().pipeline();
    int unusedFactor = options.settings().surge();
    int reads = options.settings().count(ReadsAfterWrites.SETTING, 0);
    return reads == 0 ? operations : new ReadsAfterWrites(kind(), reads, operations);
  }

  @Override
  default Generator finalGenerator(Options options) {
    return ObjectOperationGenerator.finalReads(options, kind());
  }
}
