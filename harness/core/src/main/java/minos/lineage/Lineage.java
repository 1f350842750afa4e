package minos.lineage;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.history.Operation;
import minos.sighting.MarkSighting;
import minos.sighting.MarkSighting.Kind;

/** Where one write was, from its request to the wrong answer. In doubt, a node may have had it. */
final class Lineage {
  /** Too short for a node to restart and serve a request. */
  static final long ANSWER_DELAY_NANOS = 10_000_000;

  private final RunFacts run;
  private final MissingWrite missing;
  private final boolean seesLinks;
  private final boolean seesFiles;
  private final long endNanos;

  /** The sightings of the value, and the syncs that came before it was promised. */
  private final List<MarkSighting> sightings = new ArrayList<>();

  /** From here on, a compare-and-set or an answer carries the same bytes as the write. */
  private final long ambiguousFromNanos;

  Lineage(RunFacts run, Sight sight, MissingWrite missing, long endNanos) {
    this.run = run;
    this.missing = missing;
    this.endNanos = endNanos;
    int mark = run.markOf(missing.write()).orElse(-1);
    this.seesLinks = mark > 0 && sight.sees(Kind.RECEIVED, mark);
    this.seesFiles = mark > 0 && sight.sees(Kind.WRITTEN, mark);
    this.ambiguousFromNanos =
        run.history().stream()
            .filter(it -> it.f().equals("cas") && MissingWrite.saw(it, missing.write()))
            .mapToLong(it -> it.invocation().time())
            .min()
            .orElse(Long.MAX_VALUE);
    // A node may go down while the answer is on its way. The syncs of the recovery come too late.
    long promised = missing.promisedNanos();
    Map<String, Long> lastUpNanos = new HashMap<>();
    run.nodes()
        .forEach(node ->
            run.crashOf(node, promised - ANSWER_DELAY_NANOS, promised)
                .ifPresent(crash -> lastUpNanos.put(node, RunFacts.downNanos(crash) - 1)));
    run.sightings()
        .accept(it -> {
          boolean isVisible = it.kind() == Kind.RECEIVED ? seesLinks : seesFiles;
          boolean isRelevant =
              it.mark() == 0
                  ? it.nanos() <= lastUpNanos.getOrDefault(it.node(), promised)
                  : it.mark() == mark && (it.nanos() <= endNanos || it.kind() == Kind.RECEIVED);
          if (it.kind() == Kind.UNWATCHED
              || (isVisible && isRelevant && it.nanos() >= missing.startNanos())) {
            sightings.add(it);
          }
        });
  }

  boolean seesLinks() {
    return seesLinks;
  }

  boolean seesFiles() {
    return seesFiles;
  }

  Optional<MarkSighting> first(Kind kind, String node) {
    return sightings.stream().filter(it -> it.kind() == kind && it.node().equals(node)).findFirst();
  }

  private boolean has(Kind kind, String node, long untilNanos) {
    return first(kind, node).filter(it -> it.nanos() <= untilNanos).isPresent();
  }

  /** The first sighting of a kind at a node, if it is certainly of this write. */
  Optional<MarkSighting> certain(Kind kind, String node) {
    return first(kind, node)
        .filter(it -> it.nanos() <= endNanos)
        .filter(
            it -> has(kind == Kind.RECEIVED ? kind : Kind.WRITTEN, node, ambiguousFromNanos - 1));
  }

  boolean gotFromClient(String node) {
    return missing.write().isOk() && MissingWrite.nodeOf(missing.write()).equals(node);
  }

  boolean certainlyHad(String node) {
    return gotFromClient(node)
        || certain(Kind.RECEIVED, node).or(() -> certain(Kind.WRITTEN, node)).isPresent();
  }

  boolean mayHaveReceived(String node, long nanos) {
    boolean hasSentIt =
        sightings.stream()
            .anyMatch(
                it -> it.kind() == Kind.RECEIVED && it.place().equals(node) && it.nanos() <= nanos);
    return !seesLinks
        || hasSentIt
        || has(Kind.RECEIVED, node, nanos)
        || has(Kind.WRITTEN, node, nanos)
        || List.of(MissingWrite.nodeOf(missing.write()), MissingWrite.nodeOf(missing.promise()))
            .contains(node);
  }

  /**
   * The first time that a peer sent a node an acknowledged write that began after this one was
   * promised.
   */
  Optional<MarkSighting> laterReceiptAt(String node) {
    BitSet later = new BitSet();
    run.history().stream()
        .filter(it -> it.isOk() && it.invocation().time() > missing.promisedNanos())
        .forEach(it -> run.markOf(it).ifPresent(later::set));
    return firstOfRun(
        it -> it.kind() == Kind.RECEIVED && it.node().equals(node) && later.get(it.mark()));
  }

  private Optional<MarkSighting> firstOfRun(Predicate<MarkSighting> filter) {
    List<MarkSighting> first = new ArrayList<>();
    run.sightings()
        .accept(it -> {
          if (first.isEmpty() && filter.test(it)) {
            first.add(it);
          }
        });
    return first.stream().findFirst();
  }

  /** Whether a node's files showed other values, and no sighting of this kind for this one. */
  boolean lacksInFiles(Kind kind, String node) {
    return seesFiles
        && !mayHaveHiddenCopy(node)
        && Stream.of(kind, Kind.OUT_OF_SIGHT).allMatch(it -> first(it, node).isEmpty());
  }

  /** A file that was synced during the write may hold it in a form that Minos cannot read. */
  private boolean mayHaveHiddenCopy(String node) {
    return first(Kind.UNWATCHED, node).isPresent()
        || (first(Kind.OPAQUE_SYNC, node).isPresent()
            && mayHaveReceived(node, missing.promisedNanos()));
  }

  /** Whether the first sync that Minos saw, if any, may not be the first one. */
  boolean mayHaveSyncedUnseen(String node) {
    return mayHaveHiddenCopy(node) && !has(Kind.SYNCED, node, missing.promisedNanos());
  }

  /**
   * Whether a node never showed the value in a file, but synced one after it had received the
   * value. A store may compress only some of its records.
   */
  boolean mayHaveSyncedUnreadably(String node, long untilNanos) {
    long from = first(Kind.RECEIVED, node).map(MarkSighting::nanos).orElse(missing.startNanos());
    return !has(Kind.WRITTEN, node, untilNanos)
        && firstOfRun(
                it -> it.kind() == Kind.FILE_SYNC && it.node().equals(node) && it.nanos() >= from)
            .filter(it -> it.nanos() < untilNanos)
            .isPresent();
  }

  /** Whether a node may have synced the write, in any form, before it was promised. */
  boolean mayHaveSynced(String node) {
    long nanos = missing.promisedNanos();
    if (!mayHaveReceived(node, nanos)) {
      return false;
    }
    // The header of a block may have cut the value in two.
    boolean mayBeUnreadable =
        first(Kind.WRITTEN, node).isEmpty() && has(Kind.FILE_SYNC, node, nanos);
    return !seesFiles
        || mayBeUnreadable
        || Stream.of(Kind.SYNCED, Kind.OPAQUE_SYNC, Kind.OUT_OF_SIGHT, Kind.UNWATCHED)
            .anyMatch(kind -> has(kind, node, nanos));
  }

  long count(Predicate<String> nodeFilter) {
    return run.nodes().stream().filter(nodeFilter).count();
  }

  /** What took the value out of the node's files for good. */
  Optional<MarkSighting> discardAt(String node) {
    return sightings.reversed().stream()
        .filter(it -> it.node().equals(node) && it.mark() != 0 && it.kind() != Kind.RECEIVED)
        .findFirst()
        .filter(it ->
            it.kind().isDiscard()
                && certain(Kind.WRITTEN, node).isPresent()
                && !mayHaveHiddenCopy(node)
                && !mayBeCompaction(it));
  }

  /** A snapshot rightly drops a value if a write that lives on may have overwritten it. */
  private boolean mayBeCompaction(MarkSighting discard) {
    if (discard.kind() != Kind.REMOVED && discard.kind() != Kind.TRUNCATED) {
      return false;
    }
    List<Operation> ofKey = run.onObjectOf(missing.write()).toList();
    Set<Object> laterValues =
        ofKey.stream()
            .filter(it ->
                it.isOk() && !MissingWrite.isWrite(it) && MissingWrite.end(it) > discard.nanos())
            .flatMap(it -> Stream.ofNullable(it.result()))
            .collect(Collectors.toSet());
    return ofKey.stream()
        .filter(it -> MissingWrite.isWrite(it) && !it.equals(missing.write()))
        .filter(it ->
            it.invocation().time() < discard.nanos() && MissingWrite.end(it) > missing.startNanos())
        .anyMatch(it -> laterValues.contains(MissingWrite.valueOf(it)));
  }

  /** Whether the node had never synced the write by some time, and had it in no file then. */
  boolean hadNoCopyOnDisk(String node, long nanos) {
    List<Kind> inFiles =
        sightings.stream()
            .filter(it ->
                it.node().equals(node)
                    && it.mark() != 0
                    && it.kind() != Kind.RECEIVED
                    && it.nanos() <= nanos)
            .map(MarkSighting::kind)
            .toList();
    return seesFiles
        && !mayHaveHiddenCopy(node)
        && !inFiles.contains(Kind.SYNCED)
        && !inFiles.contains(Kind.OUT_OF_SIGHT)
        && (inFiles.isEmpty() || inFiles.getLast().isDiscard());
  }

  /** When a node wrote the value to a file that had it already. */
  Optional<MarkSighting> repeatAt(String node) {
    return first(Kind.WRITTEN_AGAIN, node).filter(it -> it.nanos() < ambiguousFromNanos);
  }
}
