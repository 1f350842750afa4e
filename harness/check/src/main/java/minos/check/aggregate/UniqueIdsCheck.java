package minos.check.aggregate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/** Checks that {@code generate} returns no id twice. */
final class UniqueIdsCheck {
  private static final int SHOWN_MAX = 8;

  private UniqueIdsCheck() {}

  private record Id(@Nullable Object value) {}

  static CheckFindings of(ObjectHistory part) {
    Map<Id, Integer> first = new HashMap<>();
    List<Reason> again = new ArrayList<>();
    CheckFindings tally = new CheckFindings(part);
    part.each(
        "unique-ids",
        List.of("generate"),
        operation -> {
          if (!part.isOk(operation)) {
            return;
          }
          Integer before = first.putIfAbsent(new Id(part.result(operation)), operation);
          if (before == null) {
            return;
          }
          Reason words =
              Reason.of("%s returned %s, like %s.")
                  .formatted(
                      part.describe(operation), part.result(operation), part.describe(before));
          again.add(words);
          if (again.size() <= SHOWN_MAX) {
            tally.wrong(words, operation, before);
          }
        });
    if (again.size() > SHOWN_MAX) {
      tally.wrong(
          "%,d results repeat an id; there are %,d different ids."
              .formatted(again.size(), first.size()));
    }
    if (first.isEmpty()) {
      tally.unsure("Not checked: no id was generated.");
    }
    return tally;
  }
}
