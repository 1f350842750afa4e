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
 * Selects and sorts runs. Every word of the query must match: {@code field=value} the field, {@code
 * field!=value} not the field, any other word anything in the summary. A value matches any part of
 * the field, but {@code verdict}, {@code in} and {@code seed} must be equal, and {@code since}
 * takes a time or its beginning, such as {@code 2026-11-20}.
 *
 * @param descending whether the largest come first
 */
public record RunQuery(List<String> words, String sort, boolean descending) {
  /** A field to sort by; runs without a value come last. */
  private record Sort<T extends Comparable<T>>(
      String name, Function<RunSummary, ? extends @Nullable T> value) {
    Comparator<RunSummary> comparator(boolean descending) {
      Comparator<T> order = descending ? Comparator.reverseOrder() : Comparator.naturalOrder();
      return Comparator.comparing(value, Comparator.nullsLast(order));
    }
  }

  private static final Map<String, Integer> WORST_FIRST =
      Map.of("invalid", 0, "unknown", 1, RunSummary.UNFINISHED, 2, "valid", 3);

  private static final List<Sort<?>> SORTS =
      List.of(
          new Sort<String>("started", RunSummary::started),
          new Sort<Integer>("verdict", run -> WORST_FIRST.getOrDefault(run.outcome().verdict(), 1)),
          new Sort<String>("test", run -> run.tested().name()),
          new Sort<String>("in", run -> run.tested().world()),
          new Sort<Long>("seed", run -> run.tested().seed()),
          new Sort<String>("faults", run -> run.tested().faults()),
          new Sort<String>("flaws", run -> run.tested().flaws()),
          new Sort<Long>("ops", run -> run.figures().ops()),
          new Sort<Double>("availability", run -> run.figures().availability()),
          new Sort<Long>("p99", run -> run.figures().p99Nanos()),
          new Sort<Long>("recovery", run -> run.figures().recoveryNanos()),
          new Sort<Long>("seen", run -> run.figures().seenNanos()),
          new Sort<String>("rule", run -> run.outcome().rule()));

  private static final Map<String, Function<RunSummary, String>> FIELDS =
      Map.of(
          "system", run -> run.tested().system(),
          "workload", run -> run.tested().workload(),
          "faults", run -> run.tested().faults(),
          "flaw", run -> run.tested().flaws(),
          "rule", run -> run.outcome().rule(),
          "why", run -> run.outcome().why(),
          "version", run -> run.tested().version(),
          "path", RunSummary::path);

  private static final Map<String, Function<RunSummary, String>> EXACT =
      Map.of(
          "verdict", run -> run.outcome().verdict(),
          "in", run -> run.tested().world(),
          "seed", run -> Long.toString(run.tested().seed()));

  private static final String SINCE = "since";

  /**
   * @param text words between spaces
   * @param order one of {@link #SORTS}, with a leading dash for the largest first; empty for the
   *     newest first
   * @throws IllegalArgumentException with a message of one line if a field or the order is unknown
   */
  public static RunQuery parse(String text, String order) {
    List<String> words =
        Stream.of(text.strip().split("\\s+", -1)).filter(word -> !word.isEmpty()).toList();
    words.forEach(RunQuery::requireKnownField);
    String asked = order.isEmpty() ? "-started" : order;
    String sort = asked.startsWith("-") ? asked.substring(1) : asked;
    requireKnownSort(sort);
    return new RunQuery(words, sort, asked.startsWith("-"));
  }

  private static void requireKnownField(String word) {
    Predicate<RunSummary> unused = predicate(word);
  }

  private static void requireKnownSort(String sort) {
    List<String> sorts = SORTS.stream().map(Sort::name).toList();
    if (!sorts.contains(sort)) {
      throw new IllegalArgumentException(
          "cannot sort by '" + sort + "'; use one of " + String.join(", ", sorts));
    }
  }

  /**
   * Returns the matching runs in the requested order; runs without a value in the sorted field come
   * last.
   */
  public List<RunSummary> of(List<RunSummary> runs) {
    Predicate<RunSummary> all =
        words.stream().map(RunQuery::predicate).reduce(run -> true, Predicate::and);
    Sort<?> field = SORTS.stream().filter(it -> it.name().equals(sort)).findFirst().orElseThrow();
    return runs.stream().filter(all).sorted(field.comparator(descending)).toList();
  }

  private static Predicate<RunSummary> predicate(String word) {
    int equals = word.indexOf('=');
    if (equals <= 0) {
      String wanted = word.toLowerCase(Locale.ROOT);
      return run -> line(run).contains(wanted);
    }
    boolean not = word.charAt(equals - 1) == '!';
    String field = word.substring(0, equals - (not ? 1 : 0));
    String value = word.substring(equals + 1);
    Predicate<RunSummary> fits = fits(field, value);
    return not ? fits.negate() : fits;
  }

  private static Predicate<RunSummary> fits(String field, String value) {
    if (field.equals(SINCE)) {
      return run -> run.started().compareTo(value) >= 0;
    }
    Function<RunSummary, String> exact = EXACT.get(field);
    if (exact != null) {
      return run -> exact.apply(run).equals(value);
    }
    Function<RunSummary, String> part = FIELDS.get(field);
    if (part == null) {
      List<String> names = new ArrayList<>(FIELDS.keySet());
      names.addAll(EXACT.keySet());
      names.add(SINCE);
      names.sort(Comparator.naturalOrder());
      throw new IllegalArgumentException(
          "runs have no field '" + field + "'; use one of " + String.join(", ", names));
    }
    return run -> part.apply(run).contains(value);
  }

  private static String line(RunSummary run) {
    return String.join(
            " ",
            run.path(),
            run.tested().system(),
            run.tested().workload(),
            run.tested().world(),
            run.tested().faults(),
            run.tested().flaws(),
            run.outcome().verdict(),
            run.outcome().rule(),
            run.outcome().why())
        .toLowerCase(Locale.ROOT);
  }
}
