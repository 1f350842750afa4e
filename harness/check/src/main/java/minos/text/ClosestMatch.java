package minos.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests the closest known word for a typo. */
public final class ClosestMatch {
  /** The maximum number of known words in a message. */
  private static final int LISTED_MAX = 30;

  private ClosestMatch() {}

  /** Builds an "unknown ...; did you mean ...?" message that lists the known words. */
  public static String unknownMessage(String kind, String word, Collection<String> known) {
    String guess = find(word, known).map(match -> "; did you mean '" + match + "'?").orElse("");
    return "unknown " + kind + " '" + word + "'" + guess + " (" + describeKnown(known) + ")";
  }

  private static String describeKnown(Collection<String> known) {
    if (known.isEmpty()) {
      return "there are none";
    }
    return known.size() > LISTED_MAX
        ? known.size() + " are known, see: minos list"
        : "known: " + String.join(", ", known);
  }

  /** The closest known word, if it is similar enough. */
  public static Optional<String> find(String word, Collection<String> known) {
    String lower = word.toLowerCase(Locale.ROOT);
    return known.stream()
        .filter(
            candidate -> distance(lower, candidate.toLowerCase(Locale.ROOT)) <= maxDistance(word))
        .min(
            Comparator.comparingInt(
                candidate -> distance(lower, candidate.toLowerCase(Locale.ROOT))));
  }

  private static int maxDistance(String word) {
    return Math.max(1, word.length() / 3);
  }

  /** The edit distance: missing, extra, wrong and swapped letters. */
  private static int distance(String a, String b) {
    int[] previousRow = new int[b.length() + 1];
    int[] secondPreviousRow = previousRow;
    for (int j = 0; j <= b.length(); j++) {
      previousRow[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int[] row = new int[b.length() + 1];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replaced = previousRow[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        int insertedOrDeleted = Math.min(previousRow[j], row[j - 1]) + 1;
        row[j] = Math.min(replaced, insertedOrDeleted);
        boolean areSwapped =
            i > 1
                && j > 1
                && a.charAt(i - 1) == b.charAt(j - 2)
                && a.charAt(i - 2) == b.charAt(j - 1);
        if (areSwapped) {
          row[j] = Math.min(row[j], secondPreviousRow[j - 2] + 1);
        }
      }
      secondPreviousRow = previousRow;
      previousRow = row;
    }
    return previousRow[b.length()];
  }
}
