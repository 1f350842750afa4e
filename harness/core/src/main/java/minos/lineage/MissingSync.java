package minos.lineage;

import java.util.Optional;
import minos.history.Operation;
import minos.untested.NotTested;

/**
 * Finds the rare write that a store acknowledged before a majority had synced it. That is no
 * violation while no client misses the write, but a fault at the right moment would make it one.
 */
public final class MissingSync {
  /** A store that syncs fewer of its writes in time does so on purpose. */
  private static final double SYNCED_SHARE_MIN = 0.75;

  /** Each one reads all sightings. */
  private static final int CANDIDATES_MAX = 10;

  private MissingSync() {}

  /** Empty if every write may have been synced in time, in whatever form. */
  public static Optional<NotTested> in(RunFacts run, Sight sight) {
    boolean meansToSync =
        sight
            .syncedWrites()
            .filter(it -> it.synced() >= SYNCED_SHARE_MIN * it.acknowledged())
            .isPresent();
    if (!meansToSync) {
      return Optional.empty();
    }
    return sight
        .writesNotSeenSynced()
        .limit(CANDIDATES_MAX)
        .filter(write -> isCertainlyUnsynced(write, run, sight))
        .findFirst()
        .map(write ->
            new NotTested(
                NotTested.Kind.NODES,
                NotTested.Importance.HIGH,
                "a possible missing sync",
                "%s was acknowledged before %s had synced it, though no client missed it"
                    .formatted(
                        LineageFinder.subjectOf(write),
                        run.nodes().size() == 1 ? "the node" : "a majority"),
                "run more seeds with power losses"));
  }

  private static boolean isCertainlyUnsynced(Operation write, RunFacts run, Sight sight) {
    MissingWrite promised = new MissingWrite(write, write);
    Lineage lineage = new Lineage(run, sight, promised, promised.promisedNanos());
    return run.lacksMajority(lineage.count(lineage::mayHaveSynced), promised);
  }
}
