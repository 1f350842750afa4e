package minos.check.hard;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Generates histories of transactions that are hard to check. The simulated store runs each
 * transaction atomically between its invocation and its completion. So the history is strictly
 * serializable, unless transactions are configured to read from a snapshot taken at their
 * invocation. Some transactions end with an unknown outcome although they took effect. A step is
 * {@code [f, key, value]}.
 */
public final class HardTransactionGenerator {
  private static final int KEYS_PER_GROUP = 10;
  private static final int WRITES_PER_KEY = 30;
  private static final int STEPS_MAX = 4;
  private static final double UNKNOWN_OUTCOME_PROBABILITY = 0.01;

  private final Kind kind;
  private final SnapshotReads snapshotReads;
  private final SplittableRandom random;
  private final ColumnsBuilder history = new ColumnsBuilder();
  private final Map<String, List<Object>> store = new HashMap<>();
  private long writeCount;
  private long eventCount;
  private int nextProcess;

  /** Type of the values. */
  public enum Kind {
    LISTS,
    REGISTERS
  }

  /** Which reads use the snapshot taken at the invocation. */
  private enum SnapshotReads {
    NONE,
    /** The reads of keys that the transaction does not write. */
    OF_READ_ONLY_KEYS,
    ALL
  }

  /** A process with at most one open transaction. */
  private static final class Worker {
    private int process;
    private List<List<?>> invokedSteps = List.of();

    /** The snapshot taken at the invocation; keys missing here are read from the store. */
    private Map<String, List<Object>> snapshot = Map.of();

    /** The steps with their results; empty until the transaction takes effect. */
    private List<List<?>> executedSteps = List.of();

    private Worker(int process) {
      this.process = process;
    }
  }

  private HardTransactionGenerator(Kind kind, SnapshotReads snapshotReads, long seed) {
    this.kind = kind;
    this.snapshotReads = snapshotReads;
    random = new SplittableRandom(seed);
  }

  /**
   * Generates a history.
   *
   * @param readsSnapshot whether a transaction's read-only keys come from a snapshot taken at its
   *     invocation. Conflicting transactions then cause anomalies
   */
  public static Columns of(
      Kind kind, int transactions, int processes, boolean readsSnapshot, long seed) {
    return new HardTransactionGenerator(
            kind, readsSnapshot ? SnapshotReads.OF_READ_ONLY_KEYS : SnapshotReads.NONE, seed)
        .generate(transactions, processes);
  }

  /**
   * Generates transactions that read from a snapshot and then write. The history is prefix
   * consistent but has lost updates.
   */
  public static Columns withLostUpdates(Kind kind, int transactions, int processes, long seed) {
    return new HardTransactionGenerator(kind, SnapshotReads.ALL, seed)
        .generate(transactions, processes);
  }

  private Columns generate(int transactions, int workerCount) {
    List<Worker> allWorkers = new ArrayList<>();
    for (nextProcess = 0; nextProcess < workerCount; nextProcess++) {
      allWorkers.add(new Worker(nextProcess));
    }
    int begun = 0;
    int ended = 0;
    while (ended < transactions) {
      Worker worker = allWorkers.get(random.nextInt(workerCount));
      if (!worker.executedSteps.isEmpty()) {
        end(worker);
        ended++;
      } else if (!worker.invokedSteps.isEmpty()) {
        apply(worker);
      } else if (begun < transactions) {
        begin(worker);
        begun++;
      }
    }
    return history.columns();
  }

  private void begin(Worker worker) {
    List<List<?>> invokedSteps = new ArrayList<>();
    Map<String, List<Object>> snapshot = new HashMap<>();
    for (int stepsLeft = 1 + random.nextInt(STEPS_MAX); stepsLeft > 0; stepsLeft--) {
      // Move on to the next group of keys once this group has had its share of writes.
      long keyGroup = writeCount / (WRITES_PER_KEY * KEYS_PER_GROUP);
      long firstKey = keyGroup * KEYS_PER_GROUP;
      String key = "k" + (firstKey + random.nextInt(KEYS_PER_GROUP));
      if (random.nextBoolean()) {
        snapshot.put(key, storedValue(key));
        invokedSteps.add(Arrays.asList("r", key, null));
      } else {
        invokedSteps.add(List.of(kind == Kind.LISTS ? "append" : "w", key, ++writeCount));
      }
    }
    if (snapshotReads == SnapshotReads.ALL) {
      invokedSteps.sort(Comparator.comparing(step -> !isRead(step))); // reads first
    } else {
      invokedSteps.stream()
          .filter(step -> !isRead(step))
          .forEach(step -> snapshot.remove(step.get(1)));
    }
    worker.invokedSteps = invokedSteps;
    worker.snapshot = snapshotReads == SnapshotReads.NONE ? Map.of() : snapshot;
    addEvent(worker, Op.Type.INVOKE, invokedSteps);
  }

  private void apply(Worker worker) {
    Map<String, List<Object>> localView = new HashMap<>(worker.snapshot);
    List<List<?>> steps = new ArrayList<>();
    for (List<?> step : worker.invokedSteps) {
      String key = (String) step.get(1);
      List<Object> current = localView.computeIfAbsent(key, this::storedValue);
      if (isRead(step)) {
        steps.add(Arrays.asList("r", key, read(current)));
      } else {
        localView.put(key, afterWrite(current, step.getLast()));
        store.put(key, afterWrite(storedValue(key), step.getLast()));
        steps.add(step);
      }
    }
    worker.executedSteps = steps;
  }

  private static boolean isRead(List<?> step) {
    return step.getFirst().equals("r");
  }

  private List<Object> storedValue(String key) {
    return store.getOrDefault(key, List.of());
  }

  private @Nullable Object read(List<Object> current) {
    if (kind == Kind.LISTS) {
      return current;
    }
    return current.isEmpty() ? null : current.getLast();
  }

  private List<Object> afterWrite(List<Object> current, Object value) {
    List<Object> after = new ArrayList<>(kind == Kind.LISTS ? current : List.of());
    after.add(value);
    return after;
  }

  private void end(Worker worker) {
    boolean hasUnknownOutcome = random.nextDouble() < UNKNOWN_OUTCOME_PROBABILITY;
    addEvent(
        worker,
        hasUnknownOutcome ? Op.Type.INFO : Op.Type.OK,
        hasUnknownOutcome ? worker.invokedSteps : worker.executedSteps);
    if (hasUnknownOutcome) {
      worker.process = nextProcess++;
    }
    worker.invokedSteps = List.of();
    worker.executedSteps = List.of();
  }

  private void addEvent(Worker worker, Op.Type type, List<List<?>> steps) {
    history.addOrThrow(
        new Op(
            eventCount,
            /* time= */ eventCount,
            worker.process,
            type,
            "txn",
            /* key= */ null,
            steps,
            /* extra= */ Map.of()));
    eventCount++;
  }
}
