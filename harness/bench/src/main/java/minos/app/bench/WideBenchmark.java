package minos.app.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.app.bench.stores.Subject;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.hard.Traffic;
import minos.history.Columns;

/**
 * Times each subject on every variant of its histories, at two sizes.
 *
 * @param operations the size of the large histories; the small ones have a tenth
 * @param seeds the number of histories for each row, of which the worst counts
 */
record WideBenchmark(int operations, int seeds, LongSupplier nanoClock) {
  static final int GROWTH_GOAL = 15;

  private static final int SIZE_FACTOR = 10;
  private static final int CLIENTS = 10;
  private static final int REPEATED_VALUES = 5;
  private static final double TIMEOUT_RATE = 0.02;
  private static final double NANOS_PER_MILLI = 1e6;

  /** Shorter times are mostly noise, so the growth is measured from at least this. */
  private static final double SHORTEST_MILLIS = 5;

  /** The first rounds also pay for the compiler. */
  private static final int ROUNDS = 3;

  private record Variant(boolean repeatsValues, boolean hasTimeouts, boolean hasWrongResult) {
    String label() {
      return (repeatsValues ? ", " + REPEATED_VALUES + " values" : "")
          + (hasTimeouts ? ", timeouts" : "")
          + (hasWrongResult ? ", wrong result" : "");
    }
  }

  record Timing(Validity validity, double millis) {}

  /**
   * The times of one variant.
   *
   * @param large empty if the small history was already too hard
   */
  record Row(String name, boolean hasWrongResult, Timing small, Optional<Timing> large) {
    static final Comparator<Row> WORST_FIRST =
        Comparator.comparing(Row::isFalseAlarm)
            .thenComparing(row -> row.large().isEmpty())
            .thenComparing(Row::isUnknown)
            .thenComparingDouble(Row::growth)
            .reversed();

    /** Whether the history of a correct store was called invalid. */
    boolean isFalseAlarm() {
      return !hasWrongResult
          && (small.validity() == Validity.INVALID || last().validity() == Validity.INVALID);
    }

    boolean isUnknown() {
      return last().validity() == Validity.UNKNOWN;
    }

    Timing last() {
      return large.orElse(small);
    }

    double growth() {
      return isUnknown() ? 0 : last().millis() / Math.max(SHORTEST_MILLIS, small.millis());
    }
  }

  /** A second for 10,000 operations, and a quarter of a second at least. */
  static Duration timeLimit(int operations) {
    return Duration.ofMillis(Math.max(250, operations / 10));
  }

  /** Returns the rows, the worst first. */
  List<Row> measure(List<Subject> subjects) {
    List<Row> rows = new ArrayList<>();
    for (Subject subject : subjects) {
      for (Variant variant : variants(subject)) {
        // The size is part of the seed, so that another size also tries other histories.
        IntStream.range(0, seeds)
            .mapToObj(round -> measure(subject, variant, (long) operations + round))
            .flatMap(Optional::stream)
            .min(Row.WORST_FIRST)
            .ifPresent(rows::add);
      }
    }
    rows.sort(Row.WORST_FIRST);
    return rows;
  }

  private static List<Variant> variants(Subject subject) {
    List<Variant> variants = new ArrayList<>();
    for (boolean repeats : subject.repeatsValues() ? List.of(false, true) : List.of(false)) {
      for (boolean hasTimeouts : List.of(false, true)) {
        variants.add(new Variant(repeats, hasTimeouts, /* hasWrongResult= */ false));
        variants.add(new Variant(repeats, hasTimeouts, /* hasWrongResult= */ true));
      }
    }
    return variants;
  }

  /** Empty if no result of such a history can be made wrong. */
  private Optional<Row> measure(Subject subject, Variant variant, long seed) {
    Optional<Timing> small = time(subject, variant, Math.max(1, operations / SIZE_FACTOR), seed);
    if (small.isEmpty()) {
      return Optional.empty();
    }
    String name = subject.name() + variant.label();
    if (small.get().validity() == Validity.UNKNOWN) {
      return Optional.of(new Row(name, variant.hasWrongResult(), small.get(), Optional.empty()));
    }
    // The small history had several rounds. A large one gets them only where they matter.
    Optional<Row> best = Optional.empty();
    for (int round = 0; round < ROUNDS; round++) {
      Optional<Row> row =
          time(subject, variant, operations, seed)
              .map(large ->
                  new Row(name, variant.hasWrongResult(), small.get(), Optional.of(large)));
      best = Stream.concat(best.stream(), row.stream()).max(Row.WORST_FIRST);
      if (best.filter(it -> it.growth() > GROWTH_GOAL).isEmpty()) {
        break;
      }
    }
    return best;
  }

  private Optional<Timing> time(Subject subject, Variant variant, int size, long seed) {
    Traffic traffic =
        new Traffic(
            size,
            CLIENTS,
            /* keyCount= */ 1,
            variant.hasTimeouts() ? TIMEOUT_RATE : 0,
            variant.repeatsValues() ? REPEATED_VALUES : 0,
            variant.hasWrongResult(),
            seed);
    Columns history;
    try {
      history = subject.history().apply(traffic);
    } catch (IllegalArgumentException e) {
      if (!variant.hasWrongResult()) {
        throw e;
      }
      return Optional.empty();
    }
    return Optional.of(time(subject.checker().apply(history), history, timeLimit(size)));
  }

  /** The best of a few rounds; a check that takes a twentieth of its limit is not repeated. */
  Timing time(Checker checker, Columns history, Duration limit) {
    Timing best = timeOnce(checker, history, limit);
    for (int round = 1; round < ROUNDS && best.millis() < limit.toMillis() / 20.0; round++) {
      Timing next = timeOnce(checker, history, limit);
      best = next.millis() < best.millis() ? next : best;
    }
    return best;
  }

  private Timing timeOnce(Checker checker, Columns history, Duration limit) {
    long startNanos = nanoClock.getAsLong();
    Validity validity = checker.check(history, new Budget(limit, nanoClock)).validity();
    return new Timing(validity, (nanoClock.getAsLong() - startNanos) / NANOS_PER_MILLI);
  }
}
