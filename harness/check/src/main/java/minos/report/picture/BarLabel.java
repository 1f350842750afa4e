package minos.report.picture;

import java.util.stream.Stream;

/** Chooses labels that fit into the bars of a chart and are still meaningful. */
public final class BarLabel {
  /** Shorter labels, such as {@code rea…} or {@code cas …}, are useless. */
  private static final int TRUNCATED_CHARS_MIN = 12;

  private BarLabel() {}

  /**
   * The label of an operation, shortened if necessary; empty if too little would remain.
   *
   * @param maxChars the available width in characters
   */
  public static String ofOperation(String label, int maxChars) {
    boolean wouldBeTooShort = label.length() > maxChars && maxChars < TRUNCATED_CHARS_MIN;
    return wouldBeTooShort ? "" : ChartFrame.truncate(label, maxChars);
  }

  /**
   * The longest label of a fault that fits: {@code partition-halves n1 | n2 n3}, {@code
   * partition-halves} or {@code partition}; otherwise empty.
   *
   * @param maxChars the available width in characters
   */
  public static String ofFault(String label, int maxChars) {
    String faultName = label.split(" ", 2)[0];
    String firstWord = label.split("[ -]", 2)[0];
    return Stream.of(label, faultName, firstWord)
        .filter(text -> text.length() <= maxChars)
        .findFirst()
        .orElse("");
  }
}
