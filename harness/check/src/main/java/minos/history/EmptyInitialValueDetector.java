package minos.history;

import java.util.Set;

/** Detects histories whose keys start as the empty string instead of nil. */
public final class EmptyInitialValueDetector {
  private static final Set<String> READS = Set.of("get", "read");

  private EmptyInitialValueDetector() {}

  /**
   * Whether keys start as the empty string, as in Porcupine's key-value histories. True if "" was
   * read but never written, and no read returned nil.
   */
  public static boolean startsWithEmptyString(Columns columns) {
    int emptyStringId = columns.values().find("");
    if (emptyStringId == Values.NONE) {
      return false;
    }
    boolean sawEmptyRead = false;
    for (int operation = 0; operation < columns.size(); operation++) {
      boolean isRead = READS.contains(columns.fAt(columns.f(operation)));
      int value = isRead ? columns.result(operation) : columns.argument(operation);
      boolean isRelevant = !isRead || columns.isOk(operation);
      if (isRelevant && (isRead ? value == Values.NIL : value == emptyStringId)) {
        return false;
      }
      sawEmptyRead |= isRelevant && isRead && value == emptyStringId;
    }
    return sawEmptyRead;
  }
}
