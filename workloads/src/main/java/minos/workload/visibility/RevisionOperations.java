package minos.workload.visibility;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.run.Workload;

/**
 * Generates operations for a store with revisions and watches, such as etcd. These include
 * conditional transactions, current and historical range reads, and compactions.
 *
 * <p>Each server has four watches. Watch 0 is long-lived. Watch 1 often restarts at a past
 * revision. Watch 2 restarts at a future revision. Watch 3 resumes together with many other
 * watches, as when a client reconnects.
 *
 * <p>The field {@code back} of an operation is a number of revisions into the past; a negative
 * number means the future. The lists of choices repeat some entries to make them twice as likely.
 *
 * @param compacts whether the run has compactions. Compactions cancel lagging watches, so only runs
 *     without them test a watch across a snapshot transfer
 */
record RevisionOperations(int keyCount, boolean compacts) implements Generators.Draw {
  private static final Map<String, Object> EXTRA_FIELDS = Map.of("object", "revisions");
  private static final List<Long> PAST_REVISION_OFFSETS = List.of(0L, 0L, 1L, 10L, 100L, 100_000L);
  private static final List<Long> FUTURE_REVISION_OFFSETS = List.of(-10L, -300L, -3_000L);

  private static final List<Long> COMPACTION_OFFSETS = List.of(0L, 0L, 1L, 10L);
  private static final long WATCHES_RECONNECTING_ALONGSIDE = 500;

  private static final int LONG_LIVED_WATCH = 0;
  private static final int PAST_WATCH = 1;
  private static final int FUTURE_WATCH = 2;
  private static final int RECONNECTING_WATCH = 3;
  private static final int WATCH_COUNT = 4;

  static final List<Invocation> FINAL_READS =
      List.of(invocation("range", Map.of()), invocation("watch-all", Map.of()));

  static Generator of(Workload.Options options) {
    Seed seed = new Seed(options.seed());
    return Generators.draw(
        seed, new RevisionOperations(options.keys(), seed.child("compacts").flip()));
  }

  @Override
  public Invocation at(long number, Seed seed) {
    int percentRoll = seed.child("kind").below(100);
    if (percentRoll < 40) {
      return invocation("txn", transaction(number, seed));
    }
    if (percentRoll < 45 && compacts) {
      return invocation("compact", Map.of("back", seed.pick(COMPACTION_OFFSETS)));
    }
    return percentRoll < 70 ? invocation("range", range(seed)) : invocation("watch", watch(seed));
  }

  private Map<String, Object> transaction(long number, Seed seed) {
    int index = seed.child("key").below(keyCount);
    String key = key(index);
    String nextKey = key(index + 1);
    // Operation n owns the unique values 2n + 1 and 2n + 2.
    List<?> put = List.of("put", key, 2 * number + 1);
    List<?> delete = List.of("delete", key);
    List<?> read = List.of("range", Map.of());
    // Holds if the key has this version.
    List<?> condition = List.of(key, "version", (long) seed.child("version").below(3));
    return new TreeMap<>(
        seed.child("form")
            .pick(
                List.<Map<String, Object>>of(
                    Map.of("then", List.of(put)),
                    Map.of("then", List.of(put)),
                    Map.of("then", List.of(delete)),
                    Map.of("then", List.of(delete)),
                    Map.of("then", List.of(put, List.of("put", nextKey, 2 * number + 2), read)),
                    Map.of("then", List.of(read, put, List.of("delete", nextKey))),
                    Map.of(
                        "if", List.of(condition), "then", List.of(put), "else", List.of(read)))));
  }

  private Map<String, Object> range(Seed seed) {
    String key = key(seed.child("key").below(keyCount));
    Map<String, Object> range =
        new TreeMap<>(
            seed.child("form")
                .pick(
                    List.<Map<String, Object>>of(
                        Map.of(),
                        Map.of(),
                        Map.of("key", key),
                        Map.of("from", key, "limit", 2L),
                        Map.of("to", key))));
    if (seed.child("earlier").below(3) == 0) {
      range.put("back", seed.pick(PAST_REVISION_OFFSETS));
    }
    return range;
  }

  private static Map<String, Object> watch(Seed seed) {
    int id = seed.child("id").below(WATCH_COUNT);
    Map<String, Object> watch = new TreeMap<>(Map.of("id", (long) id));
    int restartsOneIn = id == PAST_WATCH ? 6 : 30;
    boolean restarts = id != LONG_LIVED_WATCH && seed.child("anew").below(restartsOneIn) == 0;
    if (restarts) {
      watch.put(
          "back", seed.pick(id == FUTURE_WATCH ? FUTURE_REVISION_OFFSETS : PAST_REVISION_OFFSETS));
      if (id == RECONNECTING_WATCH) {
        watch.put("others", WATCHES_RECONNECTING_ALONGSIDE);
      }
    }
    return watch;
  }

  private static String key(int index) {
    return "k" + index;
  }

  private static Invocation invocation(String f, Map<String, Object> argument) {
    return new Invocation(f, /* key= */ null, argument, EXTRA_FIELDS);
  }
}
