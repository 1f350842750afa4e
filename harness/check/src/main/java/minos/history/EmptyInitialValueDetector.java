package minos.history;

import java.util.Set;

/** Finds out which initial value the keys of a history have. */
public final class EmptyInitialValueDetector {
  private static final Set<String> READS = Set.of("get", "read");

  private EmptyInitialValueDetector() {}

  /**
   * Whether the initial value is the empty string, as in porcupine's key-value histories: a read
   * returned it although nobody had written it, and no read returned nil.
   */
  public static boolean startsWithEmptyString(Columns columns) {
    int empty = columns.values().find("");
    if (empty == Values.NONE) {
      return false;
    }
    boolean found = false;
    for (int operation = 0; operation < columns.size(); operation++) {
      boolean reads = READS.contains(columns.fAt(columns.f(operation)));
      int value = reads ? columns.result(operation) : columns.argument(operation);
      boolean isRelevant = !reads || columns.isOk(operation);
      if (isRelevant && (reads ? value == Values.NIL : value == empty)) {
        return false;
      }
      found |= isRelevant && reads && value == empty;
    }
    return found;
  }
}
