package minos.check.hard;

/** A value in a simulated queue or stack, and when its addition began and ended. */
final class StoredValue {
  static final long NEVER = Long.MAX_VALUE;

  final long invoked;
  Object value;
  long returned = NEVER;

  StoredValue(long invoked, Object value) {
    this.invoked = invoked;
    this.value = value;
  }
}
