package minos.lineage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.history.Operation;
import minos.sighting.MarkSighting;

/**
 * A successful compare-and-set, although another write was replicated after the one that it
 * expected.
 *
 * @param witness a node that received all three in this order, from one sender
 */
record OvertakenCas(Operation expected, Operation between, Operation cas, String witness) {
  /** Each lineage reads all sightings. */
  private static final int WRITES_MAX = 12;

  static Optional<OvertakenCas> in(
      Counterexample counterexample, RunFacts run, Function<Operation, Lineage> lineageOf) {
    List<Operation> writes =
        counterexample.core().stream()
            .filter(it -> it.isOk() && run.markOf(it).isPresent())
            .limit(WRITES_MAX)
            .toList();
    Map<Operation, Lineage> lineages = new HashMap<>();
    for (Operation cas : writes) {
      Optional<OvertakenCas> found =
          writes.stream()
              .filter(it -> cas.f().equals("cas") && MissingWrite.saw(cas, it))
              // After a fault, the write in between may simply have been lost.
              .filter(it ->
                  run.faultsDuring(it.invocation().time(), MissingWrite.end(cas))
                      .findAny()
                      .isEmpty())
              .flatMap(expected ->
                  writes.stream()
                      .flatMap(between ->
                          run.nodes().stream()
                              .map(node -> new OvertakenCas(expected, between, cas, node))))
              .filter(it -> it.wasSeen(write -> lineages.computeIfAbsent(write, lineageOf)))
              .findFirst();
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private boolean wasSeen(Function<Operation, Lineage> lineageOf) {
    List<MarkSighting> receipts =
        Stream.of(expected, between, cas)
            .flatMap(
                write -> lineageOf.apply(write).first(MarkSighting.Kind.RECEIVED, witness).stream())
            .toList();
    return receipts.size() == 3
        && receipts.stream().map(MarkSighting::place).distinct().count() == 1
        && receipts.get(0).nanos() < receipts.get(1).nanos()
        && receipts.get(1).nanos() < receipts.get(2).nanos()
        && receipts.get(2).nanos() <= MissingWrite.end(cas);
  }
}
