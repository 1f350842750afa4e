package minos.check;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.Op;

/**
 * Counts successful operations, and decides whether they suffice for a meaningful verdict.
 *
 * @param counts the outcome counts by operation name
 * @param firstErrors the first error by operation name, if any
 */
public record SuccessRate(Map<String, Counts> counts, Map<String, String> firstErrors) {
  /** The successes that a long history needs for a meaningful test. */
  private static final int MIN_SUCCESSES = 10;

  private static final int LONG_HISTORY_OPERATIONS = 100;

  private static final Set<String> READS = Set.of("read", "get", "dequeue", "pop");

  /** Updates whose success fits every state. */
  private static final Set<String> BLIND_WRITES =
      Set.of("write", "put", "append", "enqueue", "push");

  /** Below this many attempts, zero successes may be a coincidence. */
  public static final int MIN_ATTEMPTS = 30;

  /**
   * An operation type with no successes is reported only if {@link #expectedSuccesses} is at least
   * this.
   */
  private static final int MIN_EXPECTED_SUCCESSES = 10;

  /** Counts the operations of a recorded history. */
  public static SuccessRate of(Columns columns) {
    int nameCount = columns.fs();
    int outcomeCount = Columns.OPEN + 1; // OPEN (never completed) is the highest outcome code
    long[][] countsByNameAndOutcome = new long[nameCount][outcomeCount];
    for (int operation = 0; operation < columns.size(); operation++) {
      countsByNameAndOutcome[columns.f(operation)][columns.outcome(operation)]++;
    }
    Map<String, Counts> counts = new TreeMap<>();
    Map<String, String> errors = new TreeMap<>();
    for (int nameId = 0; nameId < countsByNameAndOutcome.length; nameId++) {
      long[] byOutcome = countsByNameAndOutcome[nameId];
      long invoked =
          byOutcome[Columns.OK]
              + byOutcome[Columns.FAIL]
              + byOutcome[Columns.INFO]
              + byOutcome[Columns.OPEN];
      String name = columns.fAt(nameId);
      counts.put(
          name,
          new Counts(
              invoked, byOutcome[Columns.OK], byOutcome[Columns.FAIL], byOutcome[Columns.INFO]));
      if (byOutcome[Columns.OK] == 0) {
        firstError(columns, nameId).ifPresent(error -> errors.put(name, error));
      }
    }
    return new SuccessRate(counts, errors);
  }

  private static Optional<String> firstError(Columns columns, int nameId) {
    return columns
        .operations()
        .filter(operation -> columns.f(operation) == nameId)
        .mapToObj(operation -> columns.operation(operation).completion())
        .flatMap(Optional::stream)
        .map(SuccessRate::error)
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** The error of an operation that did not succeed. */
  public static Optional<String> error(Op completion) {
    return Optional.ofNullable(completion.extra().get("error")).map(String::valueOf);
  }

  /** The counts summed over all operation types. */
  public Counts total() {
    return Counts.total(counts.values());
  }

  /** Explains in one sentence why too few operations succeeded; empty if enough did. */
  public Optional<String> lowSuccessReason() {
    Optional<String> reason = lowSuccessReason(/* ignoredSuccesses= */ 0, /* phase= */ "");
    boolean hasTriedToRead = false;
    for (Map.Entry<String, Counts> each : counts.entrySet()) {
      if (each.getValue().ok() > 0 && !BLIND_WRITES.contains(each.getKey())) {
        return reason;
      }
      hasTriedToRead |= READS.contains(each.getKey());
    }
    return reason.isEmpty() && hasTriedToRead
        ? Optional.of("No read succeeded, so nothing shows what became of the writes.")
        : reason;
  }

  /**
   * Explains in one sentence why too few operations succeeded; empty if enough did.
   *
   * @param ignoredSuccesses the number of successes to subtract
   * @param phase a phrase for the message, such as {@code " under load"}; may be empty
   */
  public Optional<String> lowSuccessReason(long ignoredSuccesses, String phase) {
    Counts total = total();
    if (total.invoked() == 0) {
      return Optional.of("No client started an operation.");
    }
    long ok = total.ok() - ignoredSuccesses;
    String totalText = total.invoked() == 1 ? "1 operation" : total.invoked() + " operations";
    if (ok == 0) {
      return Optional.of(
          "None of %s succeeded%s%s."
              .formatted(totalText, phase, errorSuffix(firstErrors.values().stream().findFirst())));
    }
    return total.invoked() >= LONG_HISTORY_OPERATIONS && ok < MIN_SUCCESSES
        ? Optional.of(
            "Only %d of %s succeeded%s: at least %d are needed for a meaningful test."
                .formatted(ok, totalText, phase, MIN_SUCCESSES))
        : Optional.empty();
  }

  /**
   * One sentence for each operation type that went untested: often attempted, but never successful.
   */
  public Stream<String> noSuccessReasons() {
    return noSuccessReasons(
        it -> it.invoked() >= MIN_ATTEMPTS && expectedSuccesses(it) >= MIN_EXPECTED_SUCCESSES);
  }

  public Stream<String> noSuccessReasons(Predicate<Counts> wasTriedEnough) {
    return counts.entrySet().stream()
        .filter(each -> each.getValue().ok() == 0 && wasTriedEnough.test(each.getValue()))
        .map(each ->
            "None of %d %s operations succeeded%s."
                .formatted(
                    each.getValue().invoked(),
                    each.getKey(),
                    errorSuffix(Optional.ofNullable(firstErrors.get(each.getKey())))));
  }

  /**
   * Returns {@code attempts * rate^2}, where rate is the success rate of all other operations. The
   * rate is squared because a compare-and-set needs two requests to reach the leader: the preceding
   * write, and itself.
   */
  private double expectedSuccesses(Counts typeWithoutSuccess) {
    Counts total = total();
    double otherRate =
        (double) total.ok() / Math.max(1, total.invoked() - typeWithoutSuccess.invoked());
    return typeWithoutSuccess.invoked() * otherRate * otherRate;
  }

  private static String errorSuffix(Optional<String> error) {
    return error.map(first -> "; first error: " + first).orElse("");
  }
}
