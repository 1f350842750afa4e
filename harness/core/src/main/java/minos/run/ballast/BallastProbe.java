package minos.run.ballast;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import minos.cluster.Client.Completion;
import minos.cluster.Cluster;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.BallastLimits;
import minos.run.RunPlan;
import minos.run.SideClient;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which ballast a store takes, before any fault: a number, ever larger texts, a delete.
 * What it refuses is a limit of the store. What it acknowledges and then damages is not: the run
 * writes such values again, and checks them like all ballast.
 */
public final class BallastProbe {
  /** More than a probe ever sends. */
  public static final long OPERATIONS_MAX = 1_000_000;

  private static final List<Integer> SIZES = List.of(32, 1 << 10, 16 << 10, 128 << 10, 1 << 20);
  private static final Duration RETRY = Duration.ofMillis(50);

  /** A new cluster may still have to elect its leader. */
  private static final Duration FIRST_WRITE = Duration.ofSeconds(15);

  /** How long a store with stale reads may take to show a change. */
  private static final Duration VISIBLE = Duration.ofSeconds(1);

  /** At each node; a busy machine may cause an election. */
  private static final int ATTEMPTS = 2;

  private final Cluster cluster;
  private final Time time;
  private final SideClient client;
  private final List<String> nodes;
  private final BooleanSupplier isStopped;
  private long key = BallastLedger.FIRST_KEY;
  private int node;

  /** Whether the latest step has sent a change that the store did not clearly refuse. */
  private boolean mayHaveStored;

  /** A successful read in the latest step that did not return the acknowledged value. */
  private Optional<Completion> wrongRead = Optional.empty();

  /**
   * @param mayHaveHarmed whether the store may have kept something that it cannot handle, as a text
   *     in a log from which it reads numbers
   */
  public record Result(BallastLimits limits, boolean mayHaveHarmed) {}

  private BallastProbe(Cluster cluster, Time time, SideClient client, BooleanSupplier isStopped) {
    this.cluster = cluster;
    this.time = time;
    this.client = client;
    this.nodes = cluster.roles().clientNodes();
    this.isStopped = isStopped;
  }

  /** Runs the event loop until it knows how much of the planned ballast the store takes. */
  public static Result run(Cluster cluster, Time time, RunPlan plan, BooleanSupplier isStopped) {
    try (SideClient client = new SideClient.Source(cluster, time, plan.limits().op()).open()) {
      return new BallastProbe(cluster, time, client, isStopped).find(plan.deep().ballast());
    }
  }

  private Result find(BallastLimits wanted) {
    long end = time.nanos() + Math.min(FIRST_WRITE.toNanos(), 4 * cluster.takeover().toNanos());
    Optional<String> refusal = roundTrip(0);
    while (refusal.isPresent() && time.nanos() < end && !cluster.isExtinct() && !pause()) {
      refusal = roundTrip(0);
    }
    if (refusal.isPresent()) {
      return new Result(
          BallastLimits.none(
              "a write of key %d failed at the start (%s)".formatted(key, refusal.get())),
          !cluster.deaths().isEmpty());
    }
    boolean deletes =
        wanted.deletes() && change(BallastValue.delete(key), Objects::isNull).isEmpty();
    int wantedBytes = wanted.valueBytes().orElseThrow();
    int taken = 0;
    for (int size : SIZES.stream().map(it -> Math.min(it, wantedBytes)).distinct().toList()) {
      mayHaveStored = false;
      wrongRead = Optional.empty();
      refusal = roundTrip(size);
      if (wrongRead.isPresent() && (taken > 0 || isCutShort(wrongRead.get().value(), size))) {
        String reason =
            "a text of %s was not read back at the start".formatted(BallastLimits.size(size));
        return new Result(
            new BallastLimits(OptionalInt.of(size), deletes, Optional.of(reason), true), true);
      }
      if (refusal.isPresent()) {
        String reason =
            "a text of %s failed at the start (%s)"
                .formatted(BallastLimits.size(size), refusal.get());
        return new Result(
            new BallastLimits(OptionalInt.of(taken), deletes, Optional.of(reason)),
            mayHaveStored || !cluster.deaths().isEmpty());
      }
      taken = size;
    }
    if (deletes) {
      // The largest value would be in every snapshot.
      Completion unused = client.await(BallastValue.delete(key), nodes.get(node));
    }
    return new Result(new BallastLimits(OptionalInt.of(taken), deletes, Optional.empty()), false);
  }

  /**
   * Whether the first text came back without its end. Any other result, such as 0, means that the
   * store or its description is made for numbers; so does a pattern like {@code \w+}, which stops
   * at the dash.
   */
  private boolean isCutShort(@Nullable Object found, int size) {
    String written = new BallastValue(key, 1, size).content().toString();
    return found instanceof String start
        && start.length() > 1
        && written.startsWith(start)
        && !written.startsWith(start + "-");
  }

  /** Writes a value to a new key, and reads it; returns what went wrong. */
  private Optional<String> roundTrip(int bytes) {
    BallastValue value = new BallastValue(--key, 1, bytes);
    return change(value.write(), value::matches);
  }

  private Optional<String> change(Invocation request, Predicate<@Nullable Object> isResult) {
    // The first node has answered before, so its error is not just that of a follower.
    List<String> errors = new ArrayList<>();
    while (errors.size() < ATTEMPTS * nodes.size()) {
      Completion completion = client.await(request, nodes.get(node));
      mayHaveStored |= completion.type() != Op.Type.FAIL;
      if (completion.type() == Op.Type.OK) {
        return readUntil(isResult);
      }
      errors.add("%.100s".formatted(SideClient.error(completion)));
      node = (node + 1) % nodes.size();
      if (isStopped.getAsBoolean() || cluster.isExtinct()) {
        break;
      }
    }
    return Optional.of(cluster.deaths().isEmpty() ? errors.getFirst() : "a server exited");
  }

  private Optional<String> readUntil(Predicate<@Nullable Object> isResult) {
    long end = time.nanos() + VISIBLE.toNanos();
    while (true) {
      Completion read = client.await(BallastValue.read(key), nodes.get(node));
      boolean isOk = read.type() == Op.Type.OK;
      if (isOk && isResult.test(read.value())) {
        return Optional.empty();
      }
      if (time.nanos() >= end || pause()) {
        wrongRead = isOk ? Optional.of(read) : Optional.empty();
        return Optional.of(
            isOk
                ? "a read returned " + BallastValue.describe(read.value())
                : "it could not be read: %.100s".formatted(SideClient.error(read)));
      }
    }
  }

  /** Returns whether the run was stopped meanwhile. */
  private boolean pause() {
    return time.await(RETRY, isStopped);
  }
}
