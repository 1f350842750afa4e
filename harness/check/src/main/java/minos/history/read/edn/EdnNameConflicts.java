package minos.history.read.edn;

import java.util.BitSet;
import java.util.Optional;
import minos.history.Values;

/**
 * Rejects histories with both {@code :a} and {@code "a"}, since both would become the same value.
 */
public final class EdnNameConflicts {
  private final Values values;
  private final BitSet words = new BitSet();
  private final BitSet strings = new BitSet();

  public EdnNameConflicts(Values values) {
    this.values = values;
  }

  /**
   * Records whether a text was a keyword or a string; returns an error if it was both.
   *
   * @param text by number
   * @return an error if it was both
   */
  Optional<String> objection(int text, boolean word) {
    (word ? words : strings).set(text);
    if (!(word ? strings : words).get(text)) {
      return Optional.empty();
    }
    return Optional.of(
        ":%s and \"%s\" would become the same value; use only keywords or only strings"
            .formatted(values.get(text), values.get(text)));
  }
}
