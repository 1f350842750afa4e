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
import minos.run.UnrecordedClient;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Probes which ballast (background writes outside the history) a store accepts, before any fault:
 * an integer, a delete, and strings of growing size. Rejected sizes are excluded. A size that comes
 * back corrupted stays allowed, so the run can reproduce the corruption.
 */
public final class BallastProbe {
  /** An upper bound on the probe's operations. */
  public static final long OPERATIONS_MAX = 1_000_000;

  private static final List<Integer> SIZES = List.of(32, 1 << 10, 16 << 10, 128 << 10, 1 << 20);

  /** The size that makes a {@link BallastValue} an integer instead of a string. */
  private static final int INTEGER_SIZE = 0;

  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  /** A new cluster may still have to elect its leader. */
  private static final Duration FIRST_WRITE_TIMEOUT = Duration.ofSeconds(15);

  /** For a store with fast failover, the first write times out after this many failover times. */
  private static final int FIRST_WRITE_FAILOVERS_MAX = 4;

  /** How long a store with stale reads may take to show a change. */
  private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(1);

  /** The attempts at each node; more than one, since a busy machine may cause an election. */
  private static final int ATTEMPTS_PER_NODE = 2;

  private final Cluster cluster;
  private final Time time;
  private final UnrecordedClient client;
  private final List<String> nodes;
  private final BooleanSupplier isStopped;
  private long key = BallastLedger.FIRST_KEY;
  private int nodeIndex;

  /** Whether the store may have applied a write of the current size. */
  private boolean mayHaveStored;

  /** The read that returned a wrong value for the current size, if any. */
  private Optional<Completion> wrongRead = Optional.empty();

  /**
   * The result of a probe.
   *
   * @param mayHaveBrokenStore whether the store may have persisted a value that it cannot handle,
   *     such as a string in a log of integers
   */
  public record Result(BallastLimits limits, boolean mayHaveBrokenStore) {}

  private BallastProbe(
      Cluster cluster, Time time, UnrecordedClient client, BooleanSupplier isStopped) {
    this.cluster = cluster;
    this.time = time;
    this.client = client;
    this.nodes = cluster.roles().clientNodes();
    this.isStopped = isStopped;
  }

  /** Runs the event loop until the probe has found the store's limits. */
  public static Result run(Cluster cluster, Time time, RunPlan plan, BooleanSupplier isStopped) {
    try (UnrecordedClient client =
        new UnrecordedClient.Factory(cluster, time, plan.timeouts().opTimeout()).open()) {
      return new BallastProbe(cluster, time, client, isStopped)
          .findLimits(plan.background().ballast());
    }
  }

  private Result findLimits(BallastLimits requested) {
    long startNanos = time.nanos();
    long failoverNanos = cluster.takeover().toNanos();
    long deadline =
        startNanos
            + Math.min(FIRST_WRITE_TIMEOUT.toNanos(), FIRST_WRITE_FAILOVERS_MAX * failoverNanos);
    Optional<String> failure = roundTrip(INTEGER_SIZE);
    while (failure.isPresent() && time.nanos() < deadline && !cluster.isExtinct()) {
      if (pauseAndCheckStopped()) {
        break;
      }
      failure = roundTrip(INTEGER_SIZE);
    }
    if (failure.isPresent()) {
      String reason = "a write of key %d failed at the start (%s)".formatted(key, failure.get());
      return new Result(
          BallastLimits.unsupported(reason), /* mayHaveBrokenStore= */ hasAnyServerExited());
    }
    boolean canDelete =
        requested.supportsDeletes()
            && changeAndVerify(BallastValue.deleteRequest(key), Objects::isNull).isEmpty();
    int wantedBytes = requested.valueBytes().orElseThrow();
    int acceptedBytes = 0;
    for (int size : SIZES.stream().map(it -> Math.min(it, wantedBytes)).distinct().toList()) {
      mayHaveStored = false;
      wrongRead = Optional.empty();
      failure = roundTrip(size);
      boolean acceptedSmallerString = acceptedBytes > 0;
      boolean isCorrupted =
          wrongRead.isPresent()
              && (acceptedSmallerString || isTruncated(wrongRead.get().value(), size));
      if (isCorrupted) {
        String reason =
            "a string of %s was not read back at the start"
                .formatted(BallastLimits.formatSize(size));
        return new Result(
            new BallastLimits(
                OptionalInt.of(size),
                canDelete,
                Optional.of(reason),
                /* suspectsCorruption= */ true),
            /* mayHaveBrokenStore= */ true);
      }
      if (failure.isPresent()) {
        String reason =
            "a string of %s failed at the start (%s)"
                .formatted(BallastLimits.formatSize(size), failure.get());
        return new Result(
            new BallastLimits(OptionalInt.of(acceptedBytes), canDelete, Optional.of(reason)),
            /* mayHaveBrokenStore= */ mayHaveStored || hasAnyServerExited());
      }
      acceptedBytes = size;
    }
    if (canDelete) {
      // Otherwise the largest value would be in every snapshot.
      Completion unused = client.sendAndWait(BallastValue.deleteRequest(key), nodes.get(nodeIndex));
    }
    return new Result(
        new BallastLimits(OptionalInt.of(acceptedBytes), canDelete, Optional.empty()),
        /* mayHaveBrokenStore= */ false);
  }

  /**
   * Whether a string came back truncated. For the smallest size, only truncation counts as
   * corruption: other wrong results, such as 0, just mean that strings are unsupported. A value cut
   * at its dash ({@code k1v1} of {@code k1v1-Qm3x}) does not count: a {@code \w+} pattern in the
   * store description causes that.
   */
  private boolean isTruncated(@Nullable Object readValue, int size) {
    String written = new BallastValue(key, /* version= */ 1, size).content().toString();
    return readValue instanceof String prefix
        && prefix.length() > 1
        && written.startsWith(prefix)
        && !written.startsWith(prefix + "-");
  }

  /** Writes a value to a new key, and reads it; returns what went wrong. */
  private Optional<String> roundTrip(int bytes) {
    key--; // The probe's keys lie below those of the load.
    BallastValue value = new BallastValue(key, /* version= */ 1, bytes);
    return changeAndVerify(value.writeRequest(), value::matches);
  }

  /** Sends a write or delete, and reads its key back; returns what went wrong. */
  private Optional<String> changeAndVerify(
      Invocation request, Predicate<@Nullable Object> isExpected) {
    // Report the first error: that node accepted earlier writes, while the others may be followers.
    List<String> errors = new ArrayList<>();
    while (errors.size() < ATTEMPTS_PER_NODE * nodes.size()) {
      Completion completion = client.sendAndWait(request, nodes.get(nodeIndex));
      mayHaveStored |= completion.type() != Op.Type.FAIL;
      if (completion.type() == Op.Type.OK) {
        return readUntil(isExpected);
      }
      errors.add("%.100s".formatted(UnrecordedClient.errorOf(completion)));
      nodeIndex = (nodeIndex + 1) % nodes.size();
      if (isStopped.getAsBoolean() || cluster.isExtinct()) {
        break;
      }
    }
    return Optional.of(hasAnyServerExited() ? "a server exited" : errors.getFirst());
  }

  private boolean hasAnyServerExited() {
    return !cluster.deaths().isEmpty();
  }

  private Optional<String> readUntil(Predicate<@Nullable Object> isExpected) {
    long deadline = time.nanos() + VISIBILITY_TIMEOUT.toNanos();
    while (true) {
      Completion read = client.sendAndWait(BallastValue.readRequest(key), nodes.get(nodeIndex));
      boolean isOk = read.type() == Op.Type.OK;
      if (isOk && isExpected.test(read.value())) {
        return Optional.empty();
      }
      if (time.nanos() >= deadline || pauseAndCheckStopped()) {
        wrongRead = isOk ? Optional.of(read) : Optional.empty();
        return Optional.of(
            isOk
                ? "a read returned " + BallastValue.describe(read.value())
                : "it could not be read: %.100s".formatted(UnrecordedClient.errorOf(read)));
      }
    }
  }

  /** Waits for the retry delay; returns true, at once, if the run is stopped. */
  private boolean pauseAndCheckStopped() {
    return time.await(RETRY_DELAY, isStopped);
  }
}
