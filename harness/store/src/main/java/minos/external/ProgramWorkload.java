package minos.external;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.cluster.ClientContractViolationException;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.json.JsonTrees;
import minos.model.Call;
import minos.model.ExternalModel;
import minos.model.Model;
import minos.run.Workload;
import tools.jackson.databind.JsonNode;

/** A workload whose operations come from a program. */
public final class ProgramWorkload implements Workload {
  /** The number of operations tried on the model before the run, to catch its bugs early. */
  private static final int DRY_RUN_OPS = 20;

  private final String name;
  private final UserProgram generator;
  private final Checker checker;
  private final Map<Options, GeneratedBatches> batches = new ConcurrentHashMap<>();

  public ProgramWorkload(String name, UserProgram generator, Checker checker) {
    this.name = name;
    this.generator = generator;
    this.checker = checker;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String summary() {
    return "the operations of " + String.join(" ", generator.command().commandLine());
  }

  @Override
  public Generator generator(Options options) {
    return batches(options).loadGenerator();
  }

  @Override
  public Generator finalGenerator(Options options) {
    return Generators.each(batches(options).finalReads());
  }

  private GeneratedBatches batches(Options options) {
    return batches.computeIfAbsent(options, any -> new GeneratedBatches(name, generator, options));
  }

  @Override
  public Checker checker(Options options) {
    if (checker instanceof Linearizability linear) {
      dryRun(linear.model(), generator(options));
    }
    return checker;
  }

  /**
   * Applies each of the first operations to the initial state, to see whether the model crashes.
   */
  private static <S> void dryRun(Model<S> model, Generator operations) {
    Generator current = operations;
    for (int tried = 0; tried < DRY_RUN_OPS; tried++) {
      Generator.Next next = current.next(new Generator.Context(/* nanos= */ 0, /* process= */ 0));
      if (!(next
          instanceof Generator.Next.Invoke(Generator.Invocation invocation, Generator rest))) {
        break;
      }
      try {
        Call call =
            new Call(invocation.f(), invocation.value(), /* known= */ false, /* result= */ null);
        Optional<S> unused = model.step(model.initial(), call);
      } catch (IllegalArgumentException e) {
        throw new ClientContractViolationException(String.valueOf(e.getMessage()));
      }
      current = rest;
    }
    Optional<String> failure = ExternalModel.failureOf(model);
    if (failure.isPresent()) {
      throw new ClientContractViolationException(failure.get());
    }
  }

  /**
   * Fetches operations in batches from a user's generator program. The program runs once per batch,
   * so it needs no state and any batch can be regenerated.
   */
  private static final class GeneratedBatches {
    private static final int BATCH_SIZE = 1_000;
    private static final int OPERATIONS_PER_BATCH_MAX = 10 * BATCH_SIZE;
    private static final Duration BATCH_TIMEOUT = Duration.ofSeconds(10);

    private final String workload;
    private final UserProgram program;
    private final Workload.Options options;
    private final Map<Long, CompletableFuture<Batch>> recentBatches = new ConcurrentHashMap<>();

    private record Batch(List<Invocation> load, List<Invocation> finalReads) {}

    GeneratedBatches(String workload, UserProgram program, Workload.Options options) {
      this.workload = workload;
      this.program = program;
      this.options = options;
    }

    /**
     * Returns the generator of the load.
     *
     * @throws ClientContractViolationException if the program fails, now or for a later batch
     */
    Generator loadGenerator() {
      Batch first = awaitBatch(0);
      return generatorAt(/* batchNumber= */ 0, first.load, /* position= */ 0);
    }

    List<Invocation> finalReads() {
      return awaitBatch(0).finalReads;
    }

    private Generator generatorAt(long batchNumber, List<Invocation> load, int position) {
      return context -> {
        if (position == load.size()) {
          // Forget earlier batches, except batch 0, which has the final reads.
          recentBatches.keySet().removeIf(old -> old > 0 && old < batchNumber);
          return generatorAt(batchNumber + 1, awaitBatch(batchNumber + 1).load, /* position= */ 0)
              .next(context);
        }
        if (position == load.size() / 2) {
          // Prefetch the next batch, so that the event loop does not wait for the program.
          CompletableFuture<Batch> unused = startBatch(batchNumber + 1);
        }
        return new Generator.Next.Invoke(
            load.get(position), generatorAt(batchNumber, load, position + 1));
      };
    }

    private Batch awaitBatch(long batchNumber) {
      try {
        return startBatch(batchNumber).join();
      } catch (CompletionException e) {
        throw new ClientContractViolationException(
            String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()));
      }
    }

    private CompletableFuture<Batch> startBatch(long batchNumber) {
      return recentBatches.computeIfAbsent(
          batchNumber,
          any ->
              CompletableFuture.supplyAsync(
                  () -> generate(batchNumber), task -> Thread.ofPlatform().daemon().start(task)));
    }

    private Batch generate(long batchNumber) {
      String request =
          JsonTrees.newObject()
              .put(
                  "seed",
                  new Seed(options.seed()).child("batch " + batchNumber).below(Integer.MAX_VALUE))
              .put("first", batchNumber * BATCH_SIZE)
              .put("count", BATCH_SIZE)
              .put("keys", options.keys())
              .toString();
      Batch batch;
      try (RunningUserProgram running = program.start()) {
        batch =
            running.exchangeWithin(BATCH_TIMEOUT, request, it -> requestAndReadBatch(it, request));
      }
      if (batch.load.isEmpty()) {
        throw program.failure("wrote no operation");
      }
      if (batchNumber == 0 && batch.finalReads.isEmpty()) {
        throw program.failure(
            "wrote no operation with \"final\": true; add reads that show the state at the end");
      }
      return batch;
    }

    private Batch requestAndReadBatch(RunningUserProgram running, String request)
        throws IOException {
      try {
        running.writeLine(request);
        running.closeStdin();
      } catch (IOException e) {
        // The program exited without reading; its exit code shows whether it failed.
      }
      Batch batch = new Batch(new ArrayList<>(), new ArrayList<>());
      for (Optional<String> line = running.readLine();
          line.isPresent();
          line = running.readLine()) {
        JsonNode fields = program.parseJson(line.get());
        if (!fields.path("f").isString()) {
          throw program.badLineError(line.get(), "which has no \"f\", the name of the operation");
        }
        if (batch.load.size() + batch.finalReads.size() > OPERATIONS_PER_BATCH_MAX) {
          throw program.failure(
              "wrote far more than the requested \"count\" operations; it must exit after writing"
                  + " them");
        }
        List<Invocation> target =
            fields.path("final").asBoolean(false) ? batch.finalReads : batch.load;
        target.add(
            new Invocation(
                fields.get("f").asString(""),
                UserProgram.toValue(fields.path("key")),
                UserProgram.toValue(fields.path("value")),
                Map.of("object", fields.path("object").asString(workload))));
      }
      running.awaitSuccess();
      return batch;
    }
  }
}
