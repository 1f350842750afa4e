package minos.check.search;

/**
 * Search optimizations that do not change the result. Tests disable each in turn.
 *
 * @param quickSearch whether short histories first get a brief breadth-first search
 * @param depthFirst whether to try depth-first search before the exhaustive search
 * @param settling whether linearizing a write lets all other open writes return, as if it had
 *     overwritten them before anyone read them
 * @param eagerReads whether reads are linearized as soon as they are legal
 * @param symmetry whether identical calls are tried in only one order
 * @param dominance whether a configuration is dropped if another can make all its moves
 * @param crashPruning whether unneeded calls of unknown outcome are skipped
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
      new SearchOptimizations(
          /* quickSearch= */ true,
          /* depthFirst= */ true,
          /* settling= */ true,
          /* eagerReads= */ true,
          /* symmetry= */ true,
          /* dominance= */ true,
          /* crashPruning= */ true);
  public static final SearchOptimizations NONE =
      new SearchOptimizations(
          /* quickSearch= */ false,
          /* depthFirst= */ false,
          /* settling= */ false,
          /* eagerReads= */ false,
          /* symmetry= */ false,
          /* dominance= */ false,
          /* crashPruning= */ false);
}
