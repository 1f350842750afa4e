package minos.lineage;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.history.Operation;
import minos.sighting.MarkSighting;
import minos.sighting.Marks;

/**
 * What a run has recorded, as far as lineage needs it.
 *
 * @param nodes the nodes that replicate the data
 * @param leaders the leaders that the store has reported; may have no changes
 * @param sightings passes all sightings to a receiver; they may be too many to hold
 * @param hasUniqueValues whether each value in the history stands for one write
 */
public record RunFacts(
    List<String> nodes,
    List<Operation> history,
    List<FaultRecord> faults,
    Leaders leaders,
    Consumer<Consumer<MarkSighting>> sightings,
    boolean hasUniqueValues) {

  public RunFacts withHistory(List<Operation> other) {
    return new RunFacts(nodes, other, faults, leaders, sightings, hasUniqueValues);
  }

  /**
   * Ends each error of a disk with the restart of its node. The healing ends only once all its
   * nodes are ready, and by then a new process may have answered clients.
   */
  public RunFacts withDatedRestarts() {
    if (faults.stream().noneMatch(RunFacts::restartsWhenHealed)) {
      return this;
    }
    List<MarkSighting> starts = new ArrayList<>();
    sightings.accept(it -> {
      if (it.kind() == MarkSighting.Kind.STARTING) {
        starts.add(it);
      }
    });
    List<FaultRecord> dated =
        faults.stream()
            .flatMap(it ->
                restartsWhenHealed(it) && it.proven() && it.healed()
                    ? it.nodes().stream().map(node -> endingAtRestart(it, node, starts))
                    : Stream.of(it))
            .toList();
    return new RunFacts(nodes, history, dated, leaders, sightings, hasUniqueValues);
  }

  private static FaultRecord endingAtRestart(
      FaultRecord error, String node, List<MarkSighting> starts) {
    long injected = Objects.requireNonNull(error.injectedNanos());
    long restart =
        starts.stream()
            .filter(it -> it.node().equals(node) && it.nanos() > injected)
            .mapToLong(MarkSighting::nanos)
            .reduce(downNanos(error), Math::min);
    return new FaultRecord(
        error.fault(),
        new FaultValue.Nodes(List.of(node)),
        error.requestedNanos(),
        error.injection(),
        error.healing().with(restart, error.healing().evidence()),
        error.errors(),
        error.availability(),
        error.exposure());
  }

  int majority() {
    return nodes.size() / 2 + 1;
  }

  /** While the members change, Minos does not know how many nodes are a majority. */
  boolean lacksMajority(long copies, MissingWrite write) {
    return copies < majority()
        && faultsDuring(write.startNanos(), write.promisedNanos())
            .noneMatch(it ->
                it.fault().family() == Fault.Family.MEMBERS
                    || it.fault().family() == Fault.Family.WIPE);
  }

  /** The number under which a write is seen; empty if it has no mark. */
  OptionalInt markOf(Operation write) {
    Object value = MissingWrite.valueOf(write);
    return MissingWrite.isWrite(write) && (hasUniqueValues || value instanceof String)
        ? Marks.numberOf(value)
        : OptionalInt.empty();
  }

  /** The operations on the same object as this one, which is among them unless it is ballast. */
  Stream<Operation> onObjectOf(Operation operation) {
    return history.stream().filter(it -> Objects.equals(it.key(), operation.key()));
  }

  /** The proven faults that were active at some time in a period. */
  Stream<FaultRecord> faultsDuring(long from, long to) {
    return faults.stream()
        .filter(it ->
            it.proven()
                && it.requestedNanos() <= to
                && Objects.requireNonNullElse(it.healedNanos(), Long.MAX_VALUE) >= from);
  }

  /** The first fault that ended a node's process within a period. */
  Optional<FaultRecord> crashOf(String node, long from, long to) {
    return faults.stream()
        .filter(it -> it.proven() && it.nodes().contains(node) && endsProcess(it))
        .filter(it -> downNanos(it) >= from && downNanos(it) <= to)
        .findFirst();
  }

  static boolean freezes(FaultRecord record, String node) {
    return record.nodes().contains(node)
        && (record.fault().family() == Fault.Family.PAUSE
            || record.fault().type() == BuiltInFaultType.STALL_AT_CALL);
  }

  /** When the process had ended at the latest. */
  static long downNanos(FaultRecord crash) {
    return Objects.requireNonNull(
        restartsWhenHealed(crash) ? crash.healedNanos() : crash.injectedNanos());
  }

  /** A server goes on after an error of its disk, until the healing kills and restarts it. */
  static boolean restartsWhenHealed(FaultRecord record) {
    return record.fault().type() == BuiltInFaultType.ERROR_AT_CALL;
  }

  private static boolean endsProcess(FaultRecord record) {
    if (restartsWhenHealed(record)) {
      return record.healedNanos() != null;
    }
    Fault fault = record.fault();
    return fault.type().damagesFile()
        || (fault.type() != BuiltInFaultType.STALL_AT_CALL
            && Set.of(Fault.Family.KILL, Fault.Family.CRASH, Fault.Family.WIPE)
                .contains(fault.family()));
  }
}
