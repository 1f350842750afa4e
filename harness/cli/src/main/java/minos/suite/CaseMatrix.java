package minos.suite;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The cross product of option values, as in a CI build matrix. Each combination is a case.
 *
 * @param options the values of each option, including the seeds
 * @param excludes patterns that remove a combination if all their options match
 * @param includes extra matrices whose combinations are added
 * @param isOptional whether to skip the cases that cannot run here
 * @param location the file and line that define the matrix
 */
public record CaseMatrix(
    Map<String, List<String>> options,
    List<Map<String, List<String>>> excludes,
    List<Map<String, List<String>>> includes,
    SuiteCase.Expectation expectation,
    boolean isOptional,
    String location) {
  /**
   * The size of each nightly run's own seed range. It is a power of ten, so a seed's leading digits
   * are the number of the night.
   */
  private static final long SEEDS_PER_NIGHT = 1_000_000;

  /** The number of combinations before exclusions, at most {@link Integer#MAX_VALUE}. */
  public static int size(Map<String, List<String>> options) {
    long size = 1;
    for (List<String> values : options.values()) {
      size = Math.min(Integer.MAX_VALUE, size * values.size());
    }
    return (int) size;
  }

  /**
   * A copy with the seeds that are reserved for one night of a nightly suite. A matrix that expects
   * a violation keeps its seeds, since not every seed reveals the bug.
   */
  CaseMatrix forNight(long night) {
    boolean expectsViolation = expectation == SuiteCase.Expectation.INVALID;
    return expectsViolation
        ? this
        : new CaseMatrix(
            withShiftedSeeds(options, night),
            excludes.stream().map(exclude -> withShiftedSeeds(exclude, night)).toList(),
            includes.stream().map(include -> withShiftedSeeds(include, night)).toList(),
            expectation,
            isOptional,
            location);
  }

  private static Map<String, List<String>> withShiftedSeeds(
      Map<String, List<String>> options, long night) {
    Map<String, List<String>> shifted = new LinkedHashMap<>(options);
    shifted.computeIfPresent(
        SuiteCase.SEED,
        (option, seeds) ->
            seeds.stream()
                .map(seed -> Long.toString(Long.parseLong(seed) + night * SEEDS_PER_NIGHT))
                .toList());
    return shifted;
  }

  /** All combinations with the first seed, then all with the second, and so on. */
  public List<Map<String, String>> combinations() {
    Set<Map<String, String>> kept = new LinkedHashSet<>();
    for (Map<String, String> combination : product(options)) {
      if (excludes.stream().noneMatch(exclude -> matches(exclude, combination))) {
        kept.add(combination);
      }
    }
    includes.forEach(include -> kept.addAll(product(include)));
    return List.copyOf(kept);
  }

  private static boolean matches(
      Map<String, List<String>> exclude, Map<String, String> combination) {
    return exclude.entrySet().stream()
        .allMatch(entry -> entry.getValue().contains(combination.getOrDefault(entry.getKey(), "")));
  }

  private static List<Map<String, String>> product(Map<String, List<String>> options) {
    List<Map<String, String>> product = new ArrayList<>(List.of(Map.of()));
    // Expand the seed first, so that it varies slowest, but list it last in each combination.
    List<String> names = new ArrayList<>(options.keySet());
    names.sort(Comparator.comparing(name -> !name.equals(SuiteCase.SEED)));
    for (String name : names) {
      List<Map<String, String>> extended = new ArrayList<>();
      for (Map<String, String> partial : product) {
        for (String value : options.getOrDefault(name, List.of())) {
          Map<String, String> combination = new LinkedHashMap<>(partial);
          combination.put(name, value);
          extended.add(combination);
        }
      }
      product = extended;
    }
    return product.stream().map(CaseMatrix::withSeedLast).toList();
  }

  static Map<String, String> withSeedLast(Map<String, String> combination) {
    Map<String, String> ordered = new LinkedHashMap<>(combination);
    String seed = ordered.remove(SuiteCase.SEED);
    if (seed != null) {
      ordered.put(SuiteCase.SEED, seed);
    }
    return ordered;
  }
}
