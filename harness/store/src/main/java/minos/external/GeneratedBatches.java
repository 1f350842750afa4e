package minos.external;

import com.fasterxml.jackson.databind.JsonNode;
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
import minos.cluster.ClientContractViolationException;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.json.JsonTrees;
import minos.run.Workload;

/**
 * The operations of a generator program. It runs once for each batch, so that it needs no state,
 * and any batch can be made again.
 */
final class GeneratedBatches {
  private static final int SIZE = 1_000;
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final String workload;
  private final UserProgram program;
  private final Workload.Options options;
  private final Map<Long, CompletableFuture<Batch>> recent = new ConcurrentHashMap<>();

  private record Batch(List<Invocation> load, List<Invocation> finalReads) {}

  GeneratedBatches(String workload, UserProgram program, Workload.Options options) {
    this.workload = workload;
    this.program = program;
    this.options = options;
  }

  /**
   * @throws ClientContractViolationException if the program fails, now or later
   */
  Generator load() {
    Batch first = batch(0);
    return at(0, first.load, 0);
  }

  List<Invocation> finalReads() {
    return batch(0).finalReads;
  }

  private Generator at(long number, List<Invocation> load, int position) {
    return context -> {
      if (position == load.size()) {
        recent.keySet().removeIf(old -> old > 0 && old < number);
        return at(number + 1, batch(number + 1).load, 0).next(context);
      }
      if (position == load.size() / 2) { // The event loop must not wait for the program.
        CompletableFuture<Batch> unused = begin(number + 1);
      }
      return new Generator.Next.Invoke(load.get(position), at(number, load, position + 1));
    };
  }

  private Batch batch(long number) {
    try {
      return begin(number).join();
    } catch (CompletionException e) {
      throw new ClientContractViolationException(
          String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()));
    }
  }

  private CompletableFuture<Batch> begin(long number) {
    return recent.computeIfAbsent(
        number,
        any ->
            CompletableFuture.supplyAsync(
                () -> generate(number), task -> Thread.ofPlatform().daemon().start(task)));
  }

  private Batch generate(long number) {
    String request =
        JsonTrees.object()
            .put("seed", new Seed(options.seed()).child("batch " + number).below(Integer.MAX_VALUE))
            .put("first", number * SIZE)
            .put("count", SIZE)
            .put("keys", options.keys())
            .toString();
    Batch batch = new Batch(new ArrayList<>(), new ArrayList<>());
    try (RunningUserProgram running = program.start()) {
      boolean unused =
          running.within(
              LIMIT,
              request,
              it -> {
                read(it, request, batch);
                return true;
              });
    }
    if (batch.load.isEmpty() || (number == 0 && batch.finalReads.isEmpty())) {
      throw program.failure(
          batch.load.isEmpty()
              ? "wrote no operation"
              : "wrote no operation with \"final\": true; add reads that show the state at the"
                  + " end");
    }
    return batch;
  }

  private void read(RunningUserProgram running, String request, Batch batch) throws IOException {
    try {
      running.write(request);
      running.endInput();
    } catch (
        IOException
            e) { // It has ended without reading; its exit code tells whether that is a failure.
    }
    for (Optional<String> line = running.read(); line.isPresent(); line = running.read()) {
      JsonNode fields = program.json(line.get());
      if (!fields.path("f").isTextual()) {
        throw program.wrongLine(line.get(), "which has no \"f\", the name of the operation");
      }
      if (batch.load.size() + batch.finalReads.size() > 10 * SIZE) {
        throw program.failure(
            "wrote far more operations than its request has in \"count\"; it must end after these");
      }
      (fields.path("final").asBoolean() ? batch.finalReads : batch.load)
          .add(
              new Invocation(
                  fields.get("f").asText(),
                  UserProgram.value(fields.path("key")),
                  UserProgram.value(fields.path("value")),
                  Map.of("object", fields.path("object").asText(workload))));
    }
    running.requireSuccess();
  }
}
