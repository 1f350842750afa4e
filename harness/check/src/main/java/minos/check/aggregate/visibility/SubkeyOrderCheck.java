package minos.check.aggregate.visibility;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import org.jspecify.annotations.Nullable;

/**
 * Checks Jepsen's workload {@code sequential}. A write inserts a key's subkeys in order; a read
 * fetches them in reverse and returns {@code [key, subkeys]}. So once a read finds a subkey, it
 * must find all remaining subkeys.
 */
public final class SubkeyOrderCheck {
  private SubkeyOrderCheck() {}

  public static CheckFindings run(ObjectHistory history) {
    history.requireSupportedOperations("sequential", List.of("write", "read"));
    CheckFindings findings = new CheckFindings(history);
    for (int read : findings.okReadsOrAddDoubt()) {
      List<?> subkeys =
          subkeys(history.result(read))
              .orElseThrow(() ->
                  history.badInput(
                      read, "a read returns [key, subkeys], not " + history.result(read)));
      boolean hasMissAfterHit =
          subkeys.stream().dropWhile(Objects::isNull).anyMatch(Objects::isNull);
      if (hasMissAfterHit) {
        findings.report(
            "%s found %s: it missed a subkey that was written before one that it had"
                + " already found.",
            history.describe(read), subkeys);
      }
    }

    return findings;
  }

  /** The subkeys of a read result; empty unless the result is {@code [key, subkeys]}. */
  public static Optional<List<?>> subkeys(@Nullable Object result) {
    return result instanceof List<?> pair
            && pair.size() == 2
            && pair.getLast() instanceof List<?> subkeys
        ? Optional.of(subkeys)
        : Optional.empty();
  }
}
