package minos.app.bench;

/** Cycles through a fixed set of keys. Not thread-safe. */
final class KeySequence {
  private final int count;
  private int last;

  KeySequence(int count) {
    this.count = count;
  }

  String next() {
    last = last % count + 1;
    return name(last);
  }

  /** Returns the name of a key, padded with zeros to a fixed length: {@code key-0000042}. */
  static String name(int number) {
    return "key-" + Integer.toString(10_000_000 + number).substring(1);
  }
}
