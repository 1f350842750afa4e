package minos.check.anomaly.dependency;

/**
 * Writes to one key whose order is at least partly unknown.
 *
 * @param writers the writer of each version except the initial one
 * @param readers for each writer, the transactions that read its version
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record UnorderedWrites(int key, int[] writers, int[][] readers) {
  static UnorderedWrites withoutReaders(int key, int[] writers) {
    return new UnorderedWrites(key, writers, new int[writers.length][0]);
  }
}
