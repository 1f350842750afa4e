package minos.workload;

import java.util.Map;
import java.util.OptionalInt;
import minos.generate.Generator;
import minos.run.Workload;
import minos.run.WorkloadSettings;

/** A workload on a few objects of one kind: see {@link ObjectOperationGenerator}. */
public interface ObjectWorkload extends Workload {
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
        "average number of reads after which a client turns to a random node; at the end, each"
            + " object is read at every node (default: no such turns)",
        WorkloadSettings.PIPELINE,
        SharedSettings.PIPELINE_MEANING,
        WorkloadSettings.SURGE,
        SharedSettings.SURGE_MEANING);
  }

  @Override
  default Generator generator(Options options) {
    Generator operations = ObjectOperationGenerator.of(options, kind());
    boolean unusedChoice = options.settings().readsFromAll(); // rejects other values
    OptionalInt unusedReads = options.settings().readsPerNode();
    int reads = options.settings().count(ReadsAfterWrites.SETTING, 0);
    return reads == 0 ? operations : new ReadsAfterWrites(kind(), reads, operations);
  }

  @Override
  default Generator finalGenerator(Options options) {
    return ObjectOperationGenerator.finalReads(options, kind());
  }
}
