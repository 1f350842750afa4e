package minos.check.search;

/**
 * Optimizations of the search that do not change its result. Tests switch each of them off.
 *
 * @param quickSearch whether short histories are first searched breadth-first, as long as there are
 *     few configurations
 * @param depthFirst whether a depth-first search for one order comes before the search over all
 * @param settling whether a write settles the open writes
 * @param eagerReads whether reads are done as soon as they are legal
 * @param symmetry whether calls of one kind are interchangeable
 * @param dominance whether configurations that have used more calls are left out
 * @param crashPruning whether calls of unknown outcome that cannot help are left out
 */
public record SearchOptimizations(
    boolean quickSearch,
    boolean depthFirst,
    boolean settling,
    boolean eagerReads,
    boolean symmetry,
    boolean dominance,
    boolean crashPruning) {
  public static final SearchOptimizations ALL =
      new SearchOptimizations(true, true, true, true, true, true, true);
  public static final SearchOptimizations NONE =
      new SearchOptimizations(false, false, false, false, false, false, false);
}
