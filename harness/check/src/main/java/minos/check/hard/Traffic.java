package minos.check.hard;

/** What simulated clients do, whatever the objects are; {@link HistoryShape} has the details. */
public record Traffic(
    int operations,
    int processes,
    int keyCount,
    double crashRate,
    int distinctValues,
    boolean isFalsified,
    long seed) {

  public Traffic withClients(int processCount, int objectCount) {
    return new Traffic(
        operations, processCount, objectCount, crashRate, distinctValues, isFalsified, seed);
  }

  public HistoryShape on(HistoryShape.Kind kind) {
    return new HistoryShape(
        kind, operations, processes, keyCount, crashRate, distinctValues, isFalsified, seed);
  }
}
