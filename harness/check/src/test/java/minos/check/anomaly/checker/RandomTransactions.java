package minos.check.anomaly.checker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Generates a few transactions of a few processes on two or three keys. Each may commit at some
 * moment between its invocation and its completion. It reads the state at that moment or an earlier
 * one, or each key at another time. Some reads are wrong altogether.
 */
public final class RandomTransactions {
  private static final List<String> KEYS = List.of("x", "y", "z");

  private final SplittableRandom random;
  private final Traits traits;

  /** State of each key after each commit, the latest last. */
  private final List<Map<String, List<Object>>> states = new ArrayList<>(List.of(Map.of()));

  private long written = 1;

  /**
   * Features of a history.
   *
   * @param lists whether transactions append to lists; else they write registers
   * @param repeats whether values are written several times
   * @param initial what registers hold at first
   */
  public record Traits(boolean lists, boolean repeats, @Nullable Object initial) {}

  /** How old the values of reads may be. */
  private enum Reads {
    LATEST,
    ONE_SNAPSHOT,
    ANY_STATE
  }

  /** A transaction before its reads have results. */
  private record Plan(int process, int begin, int end, int moment, Op.Type type) {}

  private RandomTransactions(SplittableRandom random, Traits traits) {
    this.random = random;
    this.traits = traits;
  }

  /**
   * @param most maximum number of transactions
   */
  public static TransactionScript of(SplittableRandom random, int most, Traits traits) {
    return new RandomTransactions(random, traits).play(most);
  }

  private TransactionScript play(int most) {
    List<Plan> plans = plans(most - random.nextInt(Math.min(4, most - 1)));
    Reads reads = Reads.values()[random.nextInt(Reads.values().length)];
    int keys = 1 + random.nextInt(KEYS.size());
    Map<Plan, List<List<?>>> steps = new HashMap<>();
    plans.stream()
        .sorted(Comparator.comparingInt(Plan::moment))
        .forEach(plan -> steps.put(plan, steps(plan.type(), reads, keys)));
    TransactionScript play = new TransactionScript();
    for (Plan plan : plans) {
      play.act(
          plan.process(),
          plan.begin(),
          plan.end(),
          plan.type(),
          steps.getOrDefault(plan, List.of()));
    }
    return play;
  }

  private List<Plan> plans(int size) {
    int threads = 1 + random.nextInt(4);
    int[] process = new int[threads];
    int[] free = new int[threads];
    for (int thread = 0; thread < threads; thread++) {
      process[thread] = thread;
    }
    List<Plan> plans = new ArrayList<>();
    for (int number = 0; number < size; number++) {
      int thread = random.nextInt(threads);
      // begins at even times, ends at odd ones
      int begin = free[thread] + 2 * random.nextInt(4);
      int end = begin + 1 + 2 * random.nextInt(6);
      int chance = random.nextInt(10);
      Op.Type type = chance > 1 ? Op.Type.OK : chance == 1 ? Op.Type.INFO : Op.Type.FAIL;
      int moment = begin + random.nextInt(end - begin + 1);
      boolean ends = type != Op.Type.INFO;
      plans.add(new Plan(process[thread], begin, ends ? end : Integer.MAX_VALUE, moment, type));
      free[thread] = end + 1;
      process[thread] += ends ? 0 : threads;
    }
    return plans;
  }

  private List<List<?>> steps(Op.Type type, Reads reads, int keys) {
    Map<String, List<Object>> snapshot = earlier(reads == Reads.ONE_SNAPSHOT);
    Map<String, List<Object>> mine = new TreeMap<>();
    List<List<?>> steps = new ArrayList<>();
    int size = 1 + random.nextInt(4);
    for (int step = 0; step < size; step++) {
      String key = KEYS.get(random.nextInt(keys));
      if (random.nextInt(5) < 2) {
        Object value = traits.repeats() ? Long.valueOf(random.nextInt(3)) : Long.valueOf(written++);
        mine.computeIfAbsent(key, none -> new ArrayList<>()).add(value);
        steps.add(
            traits.lists()
                ? TransactionScript.append(key, value)
                : TransactionScript.write(key, value));
      } else {
        Map<String, List<Object>> state = reads == Reads.ANY_STATE ? earlier(true) : snapshot;
        List<Object> seen = new ArrayList<>(state.getOrDefault(key, List.of()));
        seen.addAll(mine.getOrDefault(key, List.of()));
        steps.add(read(key, random.nextInt(12) == 0 ? wrong(seen) : seen));
      }
    }
    if (type == Op.Type.OK || random.nextInt(3) == 0) {
      Map<String, List<Object>> after = new HashMap<>(states.getLast());
      mine.forEach((key, own) -> {
        List<Object> longer = new ArrayList<>(after.getOrDefault(key, List.of()));
        longer.addAll(own);
        after.put(key, longer);
      });
      states.add(after);
    }
    return steps;
  }

  private Map<String, List<Object>> earlier(boolean isAny) {
    int back = isAny ? random.nextInt(Math.min(3, states.size())) : 0;
    return states.get(states.size() - 1 - back);
  }

  private List<?> read(String key, List<Object> seen) {
    if (traits.lists()) {
      return TransactionScript.reads(key, seen.toArray());
    }
    return TransactionScript.read(key, seen.isEmpty() ? traits.initial() : seen.getLast());
  }

  /** A wrong result: less than there was, another value, or another order. */
  private List<Object> wrong(List<Object> seen) {
    List<Object> other = new ArrayList<>(seen);
    switch (random.nextInt(4)) {
      case 0 -> other.add(Long.valueOf(1 + random.nextInt((int) written)));
      case 1 -> other.clear();
      default -> {
        if (!other.isEmpty()) {
          Object moved = other.remove(random.nextInt(other.size()));
          if (random.nextBoolean()) {
            other.add(random.nextInt(other.size() + 1), moved);
          }
        }
      }
    }
    Set<Object> once = new HashSet<>();
    other.removeIf(one -> !traits.repeats() && !once.add(one));
    return other;
  }
}
