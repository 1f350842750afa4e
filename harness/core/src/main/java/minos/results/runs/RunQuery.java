package minos.results.runs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects and sorts runs. A run must match every term: {@code field=value}, {@code field!=value},
 * or a keyword to find in the summary. Values match as substrings, but {@code verdict}, {@code in}
 * and {@code seed} must match exactly. {@code since} takes a full or partial timestamp, such as
 * {@code 2026-11-20}.
 */
public record RunQuery(Predicate<RunSummary> filter, Comparator<RunSummary> order) {
  /** A field to sort by; runs without a value come last. */
  private record SortKey<T extends Comparable<T>>(
      String name, Function<RunSummary, ? extends @Nullable T> value) {
    Comparator<RunSummary> comparator(boolean descending) {
      Comparator<T> order = descending ? Comparator.reverseOrder() : Comparator.naturalOrder();
      return Comparator.comparing(value, Comparator.nullsLast(order));
    }
  }

  private static final int UNKNOWN_RANK = 1;
  private static final Map<String, Integer> VERDICT_RANK =
      Map.of("invalid", 0, "unknown", UNKNOWN_RANK, RunSummary.UNFINISHED, 2, "valid", 3);

  private static final List<SortKey<?>> SORT_KEYS =
      List.of(
          new SortKey<String>("started", RunSummary::started),
          new SortKey<Integer>(
              "verdict", run -> VERDICT_RANK.getOrDefault(run.verdict(), UNKNOWN_RANK)),
          new SortKey<String>("test", RunSummary::testName),
          new SortKey<String>("in", RunSummary::world),
          new SortKey<Long>("seed", RunSummary::seed),
          new SortKey<String>("faults", RunSummary::faults),
          new SortKey<String>("flaws", RunSummary::flaws),
          new SortKey<Long>("ops", RunSummary::ops),
          new SortKey<Double>("availability", RunSummary::availability),
          new SortKey<Long>("p99", RunSummary::p99Nanos),
          new SortKey<Long>("recovery", RunSummary::recoveryNanos),
          new SortKey<Long>("seen", RunSummary::detectedNanos),
          new SortKey<String>("rule", RunSummary::anomaly));

  private static final Map<String, Function<RunSummary, String>> SUBSTRING_FIELDS =
      Map.of(
          "system", RunSummary::system,
          "workload", RunSummary::workload,
          "faults", RunSummary::faults,
          "flaw", RunSummary::flaws,
          "rule", RunSummary::anomaly,
          "why", RunSummary::firstReason,
          "version", RunSummary::version,
          "path", RunSummary::path);

  private static final Map<String, Function<RunSummary, String>> EXACT_FIELDS =
      Map.of(
          "verdict", RunSummary::verdict,
          "in", RunSummary::world,
          "seed", run -> Long.toString(run.seed()));

  private static final String SINCE = "since";

  /**
   * Parses a query.
   *
   * @param text terms separated by spaces
   * @param order one of {@link #SORT_KEYS}, with a leading dash for descending order; empty for the
   *     newest first
   * @throws IllegalArgumentException with a one-line message if a field or the order is unknown
   */
  public static RunQuery parse(String text, String order) {
    Predicate<RunSummary> matchesAll =
        Stream.of(text.strip().split("\\s+", -1))
            .filter(term -> !term.isEmpty())
            .map(RunQuery::parseTerm)
            .reduce(run -> true, Predicate::and);
    return new RunQuery(matchesAll, parseOrder(order.isEmpty() ? "-started" : order));
  }

  private static Comparator<RunSummary> parseOrder(String order) {
    boolean descending = order.startsWith("-");
    String field = descending ? order.substring(1) : order;
    List<String> names = SORT_KEYS.stream().map(SortKey::name).toList();
    if (!names.contains(field)) {
      throw new IllegalArgumentException(
          "cannot sort by '" + field + "'; use one of " + String.join(", ", names));
    }
    return SORT_KEYS.get(names.indexOf(field)).comparator(descending);
  }

  /** Returns the matching runs in the requested order. */
  public List<RunSummary> select(List<RunSummary> runs) {
    return runs.stream().filter(filter).sorted(order).toList();
  }

  private static Predicate<RunSummary> parseTerm(String term) {
    int equalsIndex = term.indexOf('=');
    if (equalsIndex <= 0) {
      String keyword = term.toLowerCase(Locale.ROOT);
      return run -> searchableText(run).contains(keyword);
    }
    boolean isNegated = term.charAt(equalsIndex - 1) == '!';
    String field = term.substring(0, equalsIndex - (isNegated ? 1 : 0));
    String value = term.substring(equalsIndex + 1);
    Predicate<RunSummary> fieldMatches = fieldMatches(field, value);
    return isNegated ? fieldMatches.negate() : fieldMatches;
  }

  private static Predicate<RunSummary> fieldMatches(String field, String value) {
    if (field.equals(SINCE)) {
      return run -> run.started().compareTo(value) >= 0;
    }
    Function<RunSummary, String> exact = EXACT_FIELDS.get(field);
    if (exact != null) {
      return run -> exact.apply(run).equals(value);
    }
    Function<RunSummary, String> substringField = SUBSTRING_FIELDS.get(field);
    if (substringField == null) {
      List<String> names = new ArrayList<>(SUBSTRING_FIELDS.keySet());
      names.addAll(EXACT_FIELDS.keySet());
      names.add(SINCE);
      names.sort(Comparator.naturalOrder());
      throw new IllegalArgumentException(
          "runs have no field '" + field + "'; use one of " + String.join(", ", names));
    }
    return run -> substringField.apply(run).contains(value);
  }

  private static String searchableText(RunSummary run) {
    return String.join(
            " ",
            run.path(),
            run.system(),
            run.workload(),
            run.world(),
            run.faults(),
            run.flaws(),
            run.verdict(),
            run.anomaly(),
            run.firstReason())
        .toLowerCase(Locale.ROOT);
  }
}
