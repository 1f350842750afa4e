package minos.check.aggregate;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.check.proof.Reason;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/** Checks that depend only on the outcomes of operations. */
final class OutcomeChecks {
  private OutcomeChecks() {}

  private static final class Counts {
    private int ok;
    private int fail;
    private int info;
  }

  /**
   * Runs Jepsen's check {@code stats}: each kind of operation must have succeeded at least once.
   */
  static CheckFindings stats(ObjectHistory part) {
    Map<String, Counts> byF = new TreeMap<>();
    part.operations()
        .forEach(operation -> {
          Counts counts = byF.computeIfAbsent(part.f(operation), none -> new Counts());
          counts.ok += part.isOk(operation) ? 1 : 0;
          counts.fail += part.isFailed(operation) ? 1 : 0;
          counts.info += part.isUnknown(operation) && part.hasEnded(operation) ? 1 : 0;
        });
    CheckFindings tally = new CheckFindings(part);
    if (byF.values().stream().allMatch(counts -> counts.ok + counts.fail + counts.info == 0)) {
      tally.unsure("Not checked: no operation ended.");
    }
    byF.forEach((f, counts) -> {
      if (counts.ok == 0 && counts.fail + counts.info > 0) {
        tally.wrong(
            "No %s succeeded: %,d failed, and %,d have an unknown outcome."
                .formatted(f, counts.fail, counts.info));
      }
    });
    return tally;
  }

  private static final class Thrown {
    private int count;
    private Reason example = Reason.of();
  }

  /**
   * Runs Jepsen's check {@code unhandled-exceptions}, which counts exceptions and never makes a
   * history invalid.
   *
   * @param strict whether they make the verdict unknown, since a client that did not expect an
   *     exception may have recorded a wrong outcome
   */
  static CheckFindings exceptions(ObjectHistory part, boolean strict) {
    Map<String, Thrown> byType = new TreeMap<>();
    part.operations()
        .forEach(operation ->
            part.operation(operation)
                .completion()
                .map(Op::extra)
                .map(extra -> extra.get("exception"))
                .ifPresent(exception -> {
                  Thrown thrown = byType.computeIfAbsent(type(exception), none -> new Thrown());
                  thrown.example = thrown.count++ == 0 ? part.describe(operation) : thrown.example;
                }));
    CheckFindings tally = new CheckFindings(part);
    byType.forEach((type, thrown) -> {
      Reason sentence =
          Reason.of("Clients threw %s %,d %s, first in %s.")
              .formatted(type, thrown.count, thrown.count == 1 ? "time" : "times", thrown.example);
      if (strict) {
        tally.unsure(sentence);
      } else {
        tally.note(sentence);
      }
    });
    return tally;
  }

  /** The class name, from Clojure's {@code {"via": [{"type": ...}, ...]}} or from a string. */
  private static String type(@Nullable Object exception) {
    Object named =
        switch (exception) {
          case Map<?, ?> map when map.get("via") instanceof List<?> via && !via.isEmpty() ->
              type(via.getFirst());
          case Map<?, ?> map when map.get("type") != null -> map.get("type");
          case null, default -> exception;
        };
    return String.valueOf(named).lines().findFirst().orElse("An exception");
  }
}
