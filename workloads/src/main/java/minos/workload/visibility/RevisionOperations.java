package minos.workload.visibility;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;

/**
 * Uses a store with revisions and watches, such as etcd, in all ways: transactions with puts,
 * deletes and conditions, reads of ranges at present and earlier revisions, compactions, and three
 * watches at each server. Watch 0 lives long, watch 1 often begins anew in the past, and watch 2 in
 * the future.
 */
record RevisionOperations(int keys) implements Generators.Draw {
  private static final Map<String, Object> OBJECT = Map.of("object", "revisions");
  private static final List<Long> PAST = List.of(0L, 0L, 1L, 10L, 100L, 100_000L);
  private static final List<Long> FUTURE = List.of(-10L, -300L, -3_000L);

  /**
   * Only every other stretch of so many operations has compactions. They end the watches that lag,
   * so none would else live through the transfer of a snapshot.
   */
  private static final int STRETCH = 1_000;

  static final List<Invocation> FINAL_READS =
      List.of(invocation("range", Map.of()), invocation("watch-all", Map.of()));

  @Override
  public Invocation at(long number, Seed seed) {
    int kind = seed.child("kind").below(100);
    if (kind < 40) {
      return invocation("txn", transaction(number, seed));
    }
    if (kind < 45 && number / STRETCH % 2 == 0) {
      return invocation("compact", Map.of("back", seed.pick(PAST.subList(0, 4))));
    }
    return kind < 70 ? invocation("range", range(seed)) : invocation("watch", watch(seed));
  }

  private Map<String, Object> transaction(long number, Seed seed) {
    int index = seed.child("key").below(keys);
    String key = key(index);
    String other = key(index + 1);
    // Each operation has two values of its own.
    List<?> put = List.of("put", key, 2 * number + 1);
    List<?> delete = List.of("delete", key);
    List<?> read = List.of("range", Map.of());
    List<?> condition = List.of(key, "version", (long) seed.child("version").below(3));
    return new TreeMap<>(
        seed.child("form")
            .pick(
                List.<Map<String, Object>>of(
                    Map.of("then", List.of(put)),
                    Map.of("then", List.of(put)),
                    Map.of("then", List.of(delete)),
                    Map.of("then", List.of(delete)),
                    Map.of("then", List.of(put, List.of("put", other, 2 * number + 2), read)),
                    Map.of("then", List.of(read, put, List.of("delete", other))),
                    Map.of(
                        "if", List.of(condition), "then", List.of(put), "else", List.of(read)))));
  }

  private Map<String, Object> range(Seed seed) {
    String key = key(seed.child("key").below(keys));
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
      range.put("back", seed.pick(PAST));
    }
    return range;
  }

  private static Map<String, Object> watch(Seed seed) {
    int id = seed.child("id").below(3);
    Map<String, Object> watch = new TreeMap<>(Map.of("id", (long) id));
    if (seed.child("anew").below(id == 1 ? 6 : 60) == 0) {
      watch.put("back", id == 0 ? 0L : seed.pick(id == 1 ? PAST : FUTURE));
    }
    return watch;
  }

  private static String key(int index) {
    return "k" + index;
  }

  private static Invocation invocation(String f, Map<String, Object> argument) {
    return new Invocation(f, null, argument, OBJECT);
  }
}
