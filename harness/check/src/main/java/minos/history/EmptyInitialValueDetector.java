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
  public static boolean isInitialValueEmptyString(Columns columns) {
    int emptyStringId = columns.values().find("");
    if (emptyStringId == Values.NONE) {
      return false;
    }
    boolean sawEmptyRead = false;
    for (int operation = 0; operation < columns.size(); operation++) {
      String operationName = columns.nameOf(operation);
      boolean isRead = READS.contains(operationName);
      boolean isOkRead = isRead && columns.isOk(operation);
      boolean readsNil = isOkRead && columns.result(operation) == Values.NIL;
      boolean writesEmptyString = !isRead && columns.argument(operation) == emptyStringId;
      if (readsNil || writesEmptyString) {
        return false;
      }
      sawEmptyRead |= isOkRead && columns.result(operation) == emptyStringId;
    }
    return sawEmptyRead;
  }
}
