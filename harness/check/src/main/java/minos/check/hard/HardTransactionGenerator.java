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
 * transaction at one moment between its invocation and its completion, so that they are strictly
 * serializable, unless they read values from their beginning. Some end with an unknown outcome
 * although they took effect.
 */
public final class HardTransactionGenerator {
  private static final int KEYS_AT_A_TIME = 10;
  private static final int WRITES_A_KEY = 30;
  private static final int STEPS_MAX = 4;
  private static final double CRASHED = 0.01;

  private final Kind kind;
  private final Reads reads;
  private final SplittableRandom random;
  private final ColumnsBuilder history = new ColumnsBuilder();
  private final Map<String, List<Object>> store = new HashMap<>();
  private long written;
  private long events;
  private int processes;

  /** Type of the values. */
  public enum Kind {
    LISTS,
    REGISTERS
  }

  /** Which reads find the values from the beginning of their transaction. */
  private enum Reads {
    NONE,
    OF_OTHER_KEYS,
    ALL
  }

  /** A process with at most one open transaction. */
  private static final class Worker {
    private int process;
    private List<List<?>> asked = List.of();

    /**
     * The values that keys had when the transaction began, for keys that it only reads; empty if it
     * reads current values.
     */
    private Map<String, List<Object>> early = Map.of();

    /** The steps with their results; empty until the transaction takes effect. */
    private List<List<?>> steps = List.of();

    private Worker(int process) {
      this.process = process;
    }
  }

  private HardTransactionGenerator(Kind kind, Reads reads, long seed) {
    this.kind = kind;
    this.reads = reads;
    random = new SplittableRandom(seed);
  }

  /**
   * @param readsEarly whether transactions read the values that keys they do not write had at their
   *     beginning: an anomaly if two such transactions meet
   */
  public static Columns of(
      Kind kind, int transactions, int processes, boolean readsEarly, long seed) {
    return new HardTransactionGenerator(kind, readsEarly ? Reads.OF_OTHER_KEYS : Reads.NONE, seed)
        .record(transactions, processes);
  }

  /**
   * Transactions that read a snapshot from their beginning and then write: they keep prefix
   * consistency, but lose updates.
   */
  public static Columns ofSnapshots(Kind kind, int transactions, int processes, long seed) {
    return new HardTransactionGenerator(kind, Reads.ALL, seed).record(transactions, processes);
  }

  private Columns record(int transactions, int workers) {
    List<Worker> all = new ArrayList<>();
    for (processes = 0; processes < workers; processes++) {
      all.add(new Worker(processes));
    }
    int begun = 0;
    int ended = 0;
    while (ended < transactions) {
      Worker worker = all.get(random.nextInt(workers));
      if (!worker.steps.isEmpty()) {
        end(worker);
        ended++;
      } else if (!worker.asked.isEmpty()) {
        apply(worker);
      } else if (begun < transactions) {
        begin(worker);
        begun++;
      }
    }
    return history.columns();
  }

  private void begin(Worker worker) {
    List<List<?>> asked = new ArrayList<>();
    Map<String, List<Object>> early = new HashMap<>();
    for (int step = 1 + random.nextInt(STEPS_MAX); step > 0; step--) {
      long block = written / (WRITES_A_KEY * KEYS_AT_A_TIME) * KEYS_AT_A_TIME;
      String key = "k" + (block + random.nextInt(KEYS_AT_A_TIME));
      if (random.nextBoolean()) {
        early.put(key, held(key));
        asked.add(Arrays.asList("r", key, null));
      } else {
        asked.add(List.of(kind == Kind.LISTS ? "append" : "w", key, ++written));
      }
    }
    if (reads == Reads.ALL) {
      asked.sort(Comparator.comparing(step -> !step.getFirst().equals("r")));
    } else {
      asked.stream()
          .filter(step -> !step.getFirst().equals("r"))
          .forEach(step -> early.remove(step.get(1)));
    }
    worker.asked = asked;
    worker.early = reads == Reads.NONE ? Map.of() : early;
    take(worker, Op.Type.INVOKE, asked);
  }

  private void apply(Worker worker) {
    Map<String, List<Object>> mine = new HashMap<>(worker.early);
    List<List<?>> steps = new ArrayList<>();
    for (List<?> step : worker.asked) {
      String key = (String) step.get(1);
      List<Object> now = mine.computeIfAbsent(key, this::held);
      if (step.getFirst().equals("r")) {
        steps.add(Arrays.asList("r", key, read(now)));
      } else {
        mine.put(key, written(now, step.getLast()));
        store.put(key, written(held(key), step.getLast()));
        steps.add(step);
      }
    }
    worker.steps = steps;
  }

  private List<Object> held(String key) {
    return store.getOrDefault(key, List.of());
  }

  private @Nullable Object read(List<Object> now) {
    return kind == Kind.LISTS ? now : now.isEmpty() ? null : now.getLast();
  }

  private List<Object> written(List<Object> now, Object value) {
    List<Object> after = new ArrayList<>(kind == Kind.LISTS ? now : List.of());
    after.add(value);
    return after;
  }

  private void end(Worker worker) {
    boolean crashes = random.nextDouble() < CRASHED;
    take(worker, crashes ? Op.Type.INFO : Op.Type.OK, crashes ? worker.asked : worker.steps);
    worker.process = crashes ? processes++ : worker.process;
    worker.asked = List.of();
    worker.steps = List.of();
  }

  private void take(Worker worker, Op.Type type, List<List<?>> steps) {
    history.addOrThrow(
        new Op(events, events++, worker.process, type, "txn", null, steps, Map.of()));
  }
}
