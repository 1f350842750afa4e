package minos.check.aggregate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/** Checks that depend only on the outcomes of operations. */
final class OutcomeChecks {
  private OutcomeChecks() {}

  /**
   * Runs Jepsen's check {@code stats}: each kind of operation must have succeeded at least once.
   */
  static CheckFindings stats(ObjectHistory part) {
    Map<String, List<Integer>> byF =
        part.operations()
            .filter(part::hasEnded)
            .boxed()
            .collect(Collectors.groupingBy(part::f, TreeMap::new, Collectors.toList()));
    CheckFindings tally = new CheckFindings(part);
    if (byF.isEmpty()) {
      tally.unsure("Not checked: no operation ended.");
    }
    byF.forEach((f, ended) -> {
      if (ended.stream().noneMatch(part::isOk)) {
        long failed = ended.stream().filter(part::isFailed).count();
        tally.wrong(
            "No %s succeeded: %,d failed, and %,d have an unknown outcome."
                .formatted(f, failed, ended.size() - failed));
      }
    });
    return tally;
  }

  /**
   * Runs Jepsen's check {@code unhandled-exceptions}, which counts exceptions and never makes a
   * history invalid.
   *
   * @param strict whether they make the verdict unknown, since a client that did not expect an
   *     exception may have recorded a wrong outcome
   */
  static CheckFindings exceptions(ObjectHistory part, boolean strict) {
    Map<String, List<Integer>> byType = new TreeMap<>();
    for (int operation : part.operations().filter(part::hasEnded).toArray()) {
      Object exception = part.columns().furtherFields(part.completed(operation)).get("exception");
      if (exception != null) {
        byType.computeIfAbsent(type(exception), none -> new ArrayList<>()).add(operation);
      }
    }
    CheckFindings tally = new CheckFindings(part);
    byType.forEach((type, thrown) -> {
      int count = thrown.size();
      Reason sentence =
          Reason.of("Clients threw %s %,d %s, first in %s.")
              .formatted(
                  type, count, count == 1 ? "time" : "times", part.describe(thrown.getFirst()));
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
