package minos.workload.maelstrom;

import java.time.Duration;
import java.util.Collections;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.run.Workload;

/** Creates the final operations of workloads that check every node. */
final class FinalOperations {
  /** The time for the nodes to exchange their values before the final reads, as in Maelstrom. */
  static final Duration PAUSE = Duration.ofSeconds(10);

  private FinalOperations() {}

  /** Creates an operation for each client, to check that every node answers again. */
  static Generator onceByEachClient(Workload.Options options, Invocation invocation) {
    return Generators.each(Collections.nCopies(options.concurrency(), invocation));
  }
}
