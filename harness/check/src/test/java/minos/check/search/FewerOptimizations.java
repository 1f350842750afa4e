package minos.check.search;

import java.util.LinkedHashMap;
import java.util.Map;

/** Ways to search without some of the {@link SearchOptimizations}. */
public final class FewerOptimizations {
  private FewerOptimizations() {}

  /** For each optimization, by its name, the set of all others. */
  public static Map<String, SearchOptimizations> allButOne() {
    Map<String, SearchOptimizations> ways = new LinkedHashMap<>();
    ways.put("quick search", new SearchOptimizations(false, true, true, true, true, true, true));
    ways.put(
        "depth-first search", new SearchOptimizations(true, false, true, true, true, true, true));
    ways.put("settled writes", new SearchOptimizations(true, true, false, true, true, true, true));
    ways.put("eager reads", new SearchOptimizations(true, true, true, false, true, true, true));
    ways.put("symmetry", new SearchOptimizations(true, true, true, true, false, true, true));
    ways.put("dominance", new SearchOptimizations(true, true, true, true, true, false, true));
    ways.put(
        "skipping useless crashed calls",
        new SearchOptimizations(true, true, true, true, true, true, false));
    return ways;
  }

  /** The same optimizations without the quick search. */
  public static SearchOptimizations withoutQuickSearch(SearchOptimizations used) {
    return new SearchOptimizations(
        false,
        used.depthFirst(),
        used.settling(),
        used.eagerReads(),
        used.symmetry(),
        used.dominance(),
        used.crashPruning());
  }
}
