package minos.schema;

/** A stored JSON file cannot be read; the message is one line with the file and advice. */
public final class UnreadableJsonException extends IllegalArgumentException {
  private final boolean versionUnknown;

  private UnreadableJsonException(String message, boolean versionUnknown) {
    super(message);
    this.versionUnknown = versionUnknown;
  }

  static UnreadableJsonException unknownVersion(String source, String found, int known) {
    return new UnreadableJsonException(
        "%s: schemaVersion is %s, but this Minos knows only %d; use a newer Minos"
            .formatted(source, found, known),
        /* versionUnknown= */ true);
  }

  static UnreadableJsonException damaged(String source, String what) {
    return new UnreadableJsonException(
        "%s %s; restore it from a copy".formatted(source, what), /* versionUnknown= */ false);
  }

  /** Whether the file is intact, but needs another version of Minos. */
  public boolean isVersionUnknown() {
    return versionUnknown;
  }
}
