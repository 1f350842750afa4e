package minos.check.aggregate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/** Checks that {@code generate} returns no id twice. */
final class UniqueIdsCheck {
  private static final int SHOWN_MAX = 8;

  private UniqueIdsCheck() {}

  static CheckFindings of(ObjectHistory part) {
    part.each("unique-ids", List.of("generate"), operation -> {});
    CheckFindings tally = new CheckFindings(part);
    Map<@Nullable Object, Integer> first = new HashMap<>();
    int again = 0;
    for (int operation : part.operations().filter(part::isOk).toArray()) {
      Integer before = first.putIfAbsent(part.result(operation), operation);
      if (before != null && ++again <= SHOWN_MAX) {
        tally.wrong(
            Reason.of("%s returned %s, like %s.")
                .formatted(part.describe(operation), part.result(operation), part.describe(before)),
            operation,
            before);
      }
    }
    if (again > SHOWN_MAX) {
      tally.wrong(
          "%,d results repeat an id; there are %,d different ids.".formatted(again, first.size()));
    }
    if (first.isEmpty()) {
      tally.unsure("Not checked: no id was generated.");
    }
    return tally;
  }
}
