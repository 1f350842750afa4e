package minos.check;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.Op;

/**
 * Counts the operations that succeeded, and decides whether they are enough for a meaningful
 * verdict.
 *
 * @param counts by operation name
 * @param errors the first error by operation name, if any
 */
public record SuccessRate(Map<String, Counts> counts, Map<String, String> errors) {
  /**
   * The number of successful operations that a meaningful test needs, unless only few operations
   * were started.
   */
  private static final int OK_MIN = 10;

  private static final int SHARE_OK_MIN = 10;

  /** An operation that was tried less often than this may fail each time by coincidence. */
  public static final int TRIED_MIN = 30;

  /**
   * An operation that never succeeded is reported only if at least this many successes were to be
   * expected, judging by all other operations.
   */
  private static final int EXPECTED_MIN = 10;

  /** Counts the operations of a recorded history. */
  public static SuccessRate of(Columns columns) {
    long[][] ended = new long[columns.fs()][Columns.OPEN + 1];
    for (int operation = 0; operation < columns.size(); operation++) {
      ended[columns.f(operation)][columns.outcome(operation)]++;
    }
    Map<String, Counts> counts = new TreeMap<>();
    Map<String, String> errors = new TreeMap<>();
    for (int f = 0; f < ended.length; f++) {
      long[] of = ended[f];
      long begun = of[Columns.OK] + of[Columns.FAIL] + of[Columns.INFO] + of[Columns.OPEN];
      String name = columns.fAt(f);
      counts.put(name, new Counts(begun, of[Columns.OK], of[Columns.FAIL], of[Columns.INFO]));
      if (of[Columns.OK] == 0) {
        firstError(columns, f).ifPresent(error -> errors.put(name, error));
      }
    }
    return new SuccessRate(counts, errors);
  }

  private static Optional<String> firstError(Columns columns, int f) {
    return IntStream.range(0, columns.size())
        .filter(operation -> columns.f(operation) == f)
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

  /** The sum of all operations. */
  public Counts total() {
    return Counts.total(counts.values());
  }

  /**
   * Why the history has too few successful operations for a meaningful verdict, in one sentence;
   * empty if it has enough. A few operations that all failed are accepted, since people write such
   * examples, and Knossos has some.
   */
  public Optional<String> tooFew() {
    Counts total = total();
    boolean example = total.fail() == total.begun() && total.begun() < OK_MIN;
    return example ? Optional.empty() : tooFew(0, "");
  }

  /**
   * @param besides successful operations that do not count
   * @param when the others succeeded, for the sentence: {@code " under load"}, or nothing
   */
  public Optional<String> tooFew(long besides, String when) {
    Counts total = total();
    if (total.begun() == 0) {
      return Optional.of("No client started an operation.");
    }
    long ok = total.ok() - besides;
    String begun = total.begun() == 1 ? "1 operation" : total.begun() + " operations";
    if (ok == 0) {
      return Optional.of(
          "None of %s succeeded%s%s."
              .formatted(begun, when, because(errors.values().stream().findFirst())));
    }
    return total.begun() >= SHARE_OK_MIN * OK_MIN && ok < OK_MIN
        ? Optional.of(
            "Only %d of %s succeeded%s: at least %d are needed for a meaningful test."
                .formatted(ok, begun, when, OK_MIN))
        : Optional.empty();
  }

  /**
   * One sentence for each operation that was tried often but never succeeded, so that it was not
   * tested.
   */
  public Stream<String> neverSucceeded() {
    return neverSucceeded(it -> it.begun() >= TRIED_MIN && expectedSuccesses(it) >= EXPECTED_MIN);
  }

  public Stream<String> neverSucceeded(Predicate<Counts> wasTriedEnough) {
    return counts.entrySet().stream()
        .filter(each -> each.getValue().ok() == 0 && wasTriedEnough.test(each.getValue()))
        .map(each ->
            "None of %d %s operations succeeded%s."
                .formatted(
                    each.getValue().begun(),
                    each.getKey(),
                    because(Optional.ofNullable(errors.get(each.getKey())))));
  }

  /**
   * The number of successes if these operations were as successful as all others. The share of the
   * others counts twice: a compare-and-set fails if it reaches a node that is not the leader, and
   * also if the write did so whose value it expects.
   */
  private double expectedSuccesses(Counts failed) {
    Counts total = total();
    double share = (double) total.ok() / Math.max(1, total.begun() - failed.begun());
    return failed.begun() * share * share;
  }

  private static String because(Optional<String> error) {
    return error.map(first -> "; first error: " + first).orElse("");
  }
}
