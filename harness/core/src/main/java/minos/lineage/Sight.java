package minos.lineage;

import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.history.Op;
import minos.history.Operation;
import minos.run.Coverage;
import minos.sighting.MarkSighting;
import minos.sighting.MarkSighting.Kind;
import minos.sighting.Marks;

/**
 * What Minos could see in a run. Not seen is not absent: links or files count only if they showed
 * most of the other acknowledged values.
 */
public final class Sight {
  /** Compression leaves some values readable, and random bytes look like a few. */
  private static final double SEEN_SHARE_MIN = 0.75;

  /** Ballast has no history to compare with. */
  private static final int BALLAST_SEEN_MIN = 10;

  /** A store that rewrites its pages or its whole state writes most values again. */
  private static final double REPEATED_SHARE_MAX = 0.1;

  private final RunFacts run;
  private final Map<Integer, AckedWrite> acked = new HashMap<>();
  private final Map<Kind, BitSet> seen = new EnumMap<>(Kind.class);

  private static final class AckedWrite {
    private final Operation operation;
    private int syncedCopies;
    private Optional<MarkSighting> firstReceipt = Optional.empty();
    private Optional<MarkSighting> distribution = Optional.empty();

    AckedWrite(Operation operation) {
      this.operation = operation;
    }
  }

  public Sight(RunFacts run) {
    this.run = run;
    run.history().stream()
        .filter(Operation::isOk)
        .forEach(it -> run.markOf(it).ifPresent(mark -> acked.put(mark, new AckedWrite(it))));
    run.sightings().accept(this::add);
  }

  private void add(MarkSighting sighting) {
    seen(sighting.kind()).set(sighting.mark());
    AckedWrite write = acked.get(sighting.mark());
    if (write == null
        || sighting.nanos() > MissingWrite.end(write.operation)
        || !run.nodes().contains(sighting.node())) {
      return;
    }
    if (sighting.kind() == Kind.SYNCED) {
      write.syncedCopies++;
    } else if (sighting.kind() == Kind.RECEIVED) {
      // The first receipt may be a forwarded request; the second comes from the node that
      // replicates.
      if (write.firstReceipt.isEmpty()) {
        write.firstReceipt = Optional.of(sighting);
      } else if (write.distribution.isEmpty()) {
        write.distribution = Optional.of(sighting);
      }
    }
  }

  private BitSet seen(Kind kind) {
    return seen.computeIfAbsent(kind, any -> new BitSet());
  }

  private double shareSeen(Kind kind) {
    return (double) acked.keySet().stream().filter(seen(kind)::get).count()
        / Math.max(1, acked.size());
  }

  /** Whether sightings of this kind can be trusted for values like this one. */
  boolean sees(Kind kind, int mark) {
    return mark < Marks.COUNT
        ? shareSeen(kind) >= SEEN_SHARE_MIN
        : seen(kind).get(Marks.COUNT, 2 * Marks.COUNT).cardinality() >= BALLAST_SEEN_MIN;
  }

  /**
   * Whether the store writes a value to a file only once, unless a compare-and-set names it again.
   */
  boolean writesOnce() {
    BitSet repeated = (BitSet) seen(Kind.WRITTEN_AGAIN).clone();
    run.history().stream()
        .filter(MissingWrite::isWrite)
        .forEach(it -> Marks.numberOf(MissingWrite.stateSeenBy(it)).ifPresent(repeated::clear));
    return repeated.get(0, Marks.COUNT).cardinality() <= REPEATED_SHARE_MAX * acked.size();
  }

  /**
   * The reported leaders; else the target of redirects; else the node that sends values to the
   * others.
   */
  Leaders leaders() {
    List<Operation> writes = run.history().stream().filter(MissingWrite::isWrite).toList();
    List<Leaders.Change> answers =
        writes.stream()
            .filter(Operation::isOk)
            .map(it ->
                new Leaders.Change(
                    MissingWrite.end(it), MissingWrite.nodeOf(it), /* leads= */ true))
            .toList();
    boolean hasRedirects =
        writes.stream()
            .flatMap(it -> it.completion().stream())
            .anyMatch(it -> it.extra().containsKey(Op.REDIRECTED_TO));
    // If clients asked only one node, it would send all values even without being a leader.
    boolean askedSeveral =
        writes.stream().map(MissingWrite::nodeOf).filter(run.nodes()::contains).distinct().count()
            > 1;
    List<Leaders.Change> senders =
        acked.values().stream()
            .flatMap(it -> it.distribution.or(() -> it.firstReceipt).stream())
            .map(it -> new Leaders.Change(it.nanos(), it.place(), /* leads= */ true))
            .toList();
    return Stream.of(
            run.leaders().withoutGapsOfPauses(run),
            Leaders.ofHandlers(hasRedirects ? answers : List.of()),
            Leaders.ofHandlers(askedSeveral ? senders : List.of()))
        .filter(it -> !it.changes().isEmpty())
        .findFirst()
        .orElse(run.leaders());
  }

  Stream<Operation> writesNotSeenSynced() {
    return acked.values().stream()
        .filter(it -> it.syncedCopies < run.majority())
        .map(it -> it.operation);
  }

  /** How many writes a majority had synced in time; empty if Minos could not see that. */
  public Optional<Coverage.SyncedWrites> syncedWrites() {
    long synced = acked.values().stream().filter(it -> it.syncedCopies >= run.majority()).count();
    return synced > 0 && shareSeen(Kind.WRITTEN) >= SEEN_SHARE_MIN
        ? Optional.of(
            new Coverage.SyncedWrites(synced, acked.size(), run.majority(), run.nodes().size()))
        : Optional.empty();
  }
}
