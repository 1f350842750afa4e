package minos.workload.maelstrom;

import static minos.workload.DeclaredWorkload.aggregateCheck;
import static minos.workload.DeclaredWorkload.randomOperations;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.function.Function;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.run.Workload;
import minos.run.Workload.Options;
import minos.workload.DeclaredWorkload;
import minos.workload.TransactionGenerator;

/** Workloads specific to Maelstrom programs. */
public final class MaelstromWorkloads {
  /** The time for the nodes to exchange their values before the final reads, as in Maelstrom. */
  private static final Duration CONVERGENCE_PAUSE = Duration.ofSeconds(10);

  /**
   * The number of operations up to which half are reads. After that, reads become rarer, since each
   * returns all values.
   */
  private static final double READ_TAPER_START = 5000;

  private static final Invocation READ = withoutArguments("read");

  private static final Invocation GENERATE = withoutArguments("generate");
  private static final int PAYLOAD_COUNT = 128;

  public static final Workload ECHO =
      new DeclaredWorkload(
          "echo",
          "payloads that a node must return unchanged (Maelstrom)",
          randomOperations((number, seed) -> echo("Please echo " + seed.below(PAYLOAD_COUNT))),
          oncePerClient(echo("Please echo the end")),
          aggregateCheck("echo"));

  public static final Workload UNIQUE_IDS =
      new DeclaredWorkload(
          "unique-ids",
          "ids that nodes generate must be unique (Maelstrom)",
          options -> Generators.repeat(Generators.once(GENERATE)),
          oncePerClient(GENERATE),
          aggregateCheck("unique-ids"));

  public static final Workload BROADCAST =
      convergenceWorkload(
              "broadcast",
              "messages sent to one node must reach all nodes (Maelstrom)",
              /* check= */ "broadcast",
              MaelstromWorkloads::broadcasts)
          .withSettings(
              Map.of(
                  BroadcastTopology.SETTING,
                  "neighbors suggested to each node: grid, line, tree, tree2, tree3, tree4 or total"
                      + " (default: grid)"));

  public static final Workload G_SET =
      convergenceWorkload(
          "g-set",
          "set elements added at one node must reach all nodes (Maelstrom)",
          /* check= */ "broadcast",
          randomOperations(readsAndUpdates("add")));

  public static final Workload G_COUNTER =
      convergenceWorkload(
          "g-counter",
          "an eventually consistent counter that only grows (Maelstrom)",
          /* check= */ "eventual-counter",
          randomOperations(additions(0, 5)));

  public static final Workload PN_COUNTER =
      convergenceWorkload(
          "pn-counter",
          "an eventually consistent counter that grows and shrinks (Maelstrom)",
          /* check= */ "eventual-counter",
          randomOperations(additions(-5, 5)));

  /** The final reads poll all logs from offset 0. */
  public static final Workload KAFKA =
      logWorkload(
          "kafka",
          "append-only logs that clients read from an offset (Maelstrom)",
          /* isTransactional= */ false);

  /** Requires a store description, since Maelstrom's protocol lacks this workload. */
  public static final Workload KAFKA_TXN =
      logWorkload(
          "kafka-txn",
          "append-only logs, with transactions that commit or abort",
          /* isTransactional= */ true);

  private MaelstromWorkloads() {}

  private static Workload logWorkload(String name, String summary, boolean isTransactional) {
    return new DeclaredWorkload(
            name,
            summary,
            options -> LogOperationGenerator.of(options, isTransactional),
            oncePerClient(withoutArguments("poll-all")),
            aggregateCheck("kafka"))
        .withSettings(Map.of(TransactionGenerator.WRITES_SETTING, TransactionGenerator.WRITES_HELP))
        .withPauseBeforeFinalReads(CONVERGENCE_PAUSE);
  }

  /** A workload in which each update goes to one node, and must reach all nodes after a pause. */
  private static DeclaredWorkload convergenceWorkload(
      String name, String summary, String check, Function<Options, Generator> operations) {
    Generator readAll = Generators.once(withoutArguments("read-all"));
    return new DeclaredWorkload(
            name, summary, operations, options -> readAll, aggregateCheck(check))
        .withPauseBeforeFinalReads(CONVERGENCE_PAUSE);
  }

  /**
   * Creates final operations, one for each client, to check that every node answers after the
   * faults.
   */
  private static Function<Options, Generator> oncePerClient(Invocation invocation) {
    return options -> Generators.each(Collections.nCopies(options.concurrency(), invocation));
  }

  private static Invocation withoutArguments(String f) {
    return new Invocation(f, /* key= */ null, /* value= */ null);
  }

  private static Invocation echo(String payload) {
    return new Invocation("echo", /* key= */ null, payload);
  }

  private static Generator broadcasts(Options options) {
    // The setting is read only to reject an unknown topology.
    BroadcastTopology unused =
        BroadcastTopology.named(options.settings().text(BroadcastTopology.SETTING));
    return randomOperations(readsAndUpdates("broadcast")).apply(options);
  }

  /** Draws reads, and updates named {@code f} with unique values. */
  private static Generators.Draw readsAndUpdates(String f) {
    return (number, seed) -> {
      double readProbability = 0.5 / Math.max(1, number / READ_TAPER_START);
      return seed.uniform() < readProbability ? READ : new Invocation(f, /* key= */ null, number);
    };
  }

  /** Reads of a counter, and additions of a random number from a half-open range. */
  private static Generators.Draw additions(int min, int maxExclusive) {
    return (number, seed) ->
        seed.child("read").flip()
            ? READ
            : new Invocation(
                "add", null, (long) min + seed.child("change").below(maxExclusive - min));
  }
}
