package minos.check.anomaly.transaction;

/** The steps of all transactions, one key after another, each in order of invocation. */
public final class StepsByKey {
  private final int[] starts;
  private final int[] steps;

  StepsByKey(StepColumns columns, int keys) {
    starts = new int[keys + 1];
    steps = new int[columns.size()];
    for (int step = 0; step < steps.length; step++) {
      starts[columns.key(step) + 1]++;
    }
    for (int key = 0; key < keys; key++) {
      starts[key + 1] += starts[key];
    }
    int[] next = starts.clone();
    for (int step = 0; step < steps.length; step++) {
      steps[next[columns.key(step)]++] = step;
    }
  }

  public int keys() {
    return starts.length - 1;
  }

  /** The position of a key's first step; its last one precedes the start of the next key. */
  public int start(int key) {
    return starts[key];
  }

  public int step(int position) {
    return steps[position];
  }
}
