package minos.check.linear;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import minos.model.Call;
import minos.model.CasRegister;
import minos.model.Counter;
import minos.model.Elements;
import minos.model.EtcdStore;
import minos.model.FencedLock;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.KeyValue;
import minos.model.ListAppend;
import minos.model.Model;
import minos.model.MultiRegister;
import minos.model.Mutex;
import minos.model.NilReads;
import minos.model.PriorityQueue;
import minos.model.Register;
import minos.model.Stack;
import minos.model.VersionedRegister;
import org.jspecify.annotations.Nullable;

/**
 * A model with random operations and results, to generate histories of it.
 *
 * @param fs its operations; those that occur twice are twice as frequent
 * @param arguments of an operation
 * @param results what an operation returns in a state
 * @param lies wrong results
 */
record ModelUnderTest<S>(
    String name,
    Model<S> model,
    List<String> fs,
    Arguments<S> arguments,
    Results<S> results,
    Lies lies) {

  interface Arguments<S> {
    @Nullable Object of(String f, long fresh, SplittableRandom random);
  }

  interface Results<S> {
    @Nullable Object of(String f, @Nullable Object argument, S state);
  }

  interface Lies {
    @Nullable Object of(String f, @Nullable Object truth, SplittableRandom random);
  }

  @Override
  public String toString() {
    return name;
  }

  /** The state after an operation and its result; empty if the operation is not possible. */
  Optional<S> after(S state, String f, @Nullable Object argument) {
    return model.step(state, new Call(f, argument, true, results.of(f, argument, state)));
  }

  static List<ModelUnderTest<?>> all() {
    List<ModelUnderTest<?>> all = new ArrayList<>();
    for (boolean unique : new boolean[] {true, false}) {
      String values = unique ? ", unique values" : ", few values";
      all.add(register("register" + values, new Register(), unique, "read", "write"));
      all.add(register("cas-register" + values, new CasRegister(), unique, "read", "write", "cas"));
      all.add(held("fifo-queue" + values, new FifoQueue(), unique, "enqueue", "dequeue", 0));
      all.add(held("stack" + values, new Stack(), unique, "push", "pop", -1));
      all.add(
          held("priority-queue" + values, new PriorityQueue(), unique, "enqueue", "dequeue", 0));
      all.add(list(unique, values));
      all.add(growing(unique, values));
    }
    all.add(register("key-value", new KeyValue(), false, "get", "put", "cas", "delete"));
    all.add(texts("key-value with append", new KeyValue()));
    all.add(texts("key-value with append, not empty at first", new KeyValue("a")));
    all.add(
        distinctTexts("key-value with append of distinct texts, \"\" at first", new KeyValue("")));
    all.add(distinctTexts("key-value with append of distinct texts", new KeyValue()));
    all.add(
        distinctTexts(
            "key-value with append of distinct texts, not empty at first", new KeyValue("0;")));
    all.add(
        register(
            "cas-register, 1 at first, nil says nothing",
            new CasRegister(1L, NilReads.ANY),
            false,
            "read",
            "write",
            "cas"));
    all.add(set(List.of("add", "remove", "contains")));
    all.add(set(List.of("add", "remove", "contains", "read")));
    all.add(counter("counter by ones", List.of("increment", "read")));
    all.add(counter("counter", List.of("add", "increment", "decrement", "read")));
    all.add(versionedRegister());
    all.addAll(StoresWithResults.all());
    all.add(etcd());
    all.add(mutex());
    all.add(fencedLock());
    all.add(registers());
    return all;
  }

  private static long few(SplittableRandom random) {
    return random.nextInt(3);
  }

  private static ModelUnderTest<Optional<Object>> register(
      String name, Model<Optional<Object>> model, boolean unique, String... fs) {
    return new ModelUnderTest<>(
        name,
        model,
        List.of(fs),
        (f, fresh, random) ->
            switch (f) {
              case "read", "get", "delete" -> null;
              case "cas" ->
                  List.of(
                      unique ? (long) random.nextInt((int) fresh + 1) : few(random),
                      unique ? fresh : few(random));
              default -> unique ? fresh : few(random);
            },
        (f, argument, state) -> f.equals("read") || f.equals("get") ? state.orElse(null) : argument,
        (f, truth, random) ->
            f.equals("read") || f.equals("get") ? (Object) (long) random.nextInt(6) : truth);
  }

  /** Strings of up to three letters, written as a whole or letter by letter. */
  private static ModelUnderTest<Optional<Object>> texts(String name, KeyValue model) {
    return new ModelUnderTest<>(
        name,
        model,
        List.of("get", "get", "put", "append", "append", "cas", "delete"),
        (f, fresh, random) ->
            switch (f) {
              case "get", "delete" -> null;
              case "cas" -> List.of(text(random), text(random));
              case "append" -> letter(random);
              default -> text(random);
            },
        (f, argument, state) -> f.equals("get") ? state.orElse(null) : argument,
        (f, truth, random) -> f.equals("get") ? (Object) text(random) : truth);
  }

  /** Each text is written or appended only once, and none begins another one. */
  private static ModelUnderTest<Optional<Object>> distinctTexts(String name, KeyValue model) {
    return new ModelUnderTest<>(
        name,
        model,
        List.of("get", "get", "get", "put", "append", "append", "append", "cas", "delete"),
        (f, fresh, random) ->
            switch (f) {
              case "get", "delete" -> null;
              case "cas" -> List.of(random.nextInt((int) fresh + 1) + ";", fresh + ";");
              default -> fresh + ";";
            },
        (f, argument, state) -> f.equals("get") ? state.orElse(null) : argument,
        (f, truth, random) ->
            f.equals("get") ? (Object) (random.nextInt(4) + ";" + random.nextInt(6) + ";") : truth);
  }

  private static String letter(SplittableRandom random) {
    return random.nextBoolean() ? "a" : "b";
  }

  private static String text(SplittableRandom random) {
    String text = letter(random);
    while (text.length() < 3 && random.nextBoolean()) {
      text += letter(random);
    }
    return text;
  }

  private static ModelUnderTest<List<Object>> held(
      String name, Model<List<Object>> model, boolean unique, String put, String take, int at) {
    return new ModelUnderTest<>(
        name,
        model,
        List.of(put, take),
        (f, fresh, random) ->
            f.equals(put) ? (Object) (unique ? scattered(fresh) : few(random)) : null,
        (f, argument, state) ->
            f.equals(put)
                ? argument
                : state.isEmpty() ? null : state.get(at < 0 ? state.size() - 1 : at),
        (f, truth, random) ->
            f.equals(take)
                ? random.nextInt(3) == 0
                    ? null
                    : unique ? (Object) scattered(random.nextInt(6)) : few(random)
                : truth);
  }

  /** Returns another number for each one below 1009, not in ascending order. */
  private static long scattered(long number) {
    return number * 401 % 1009;
  }

  private static ModelUnderTest<List<Object>> list(boolean unique, String values) {
    return new ModelUnderTest<>(
        "list-append" + values,
        new ListAppend(),
        List.of("append", "read"),
        (f, fresh, random) -> f.equals("append") ? (Object) (unique ? fresh : few(random)) : null,
        (f, argument, state) -> f.equals("append") ? argument : state,
        (f, truth, random) -> f.equals("read") ? disturbed((List<?>) truth, random) : truth);
  }

  private static ModelUnderTest<Set<Object>> growing(boolean unique, String values) {
    return new ModelUnderTest<>(
        "grow-only-set" + values,
        new GrowOnlySet(),
        List.of("add", "read"),
        (f, fresh, random) -> f.equals("add") ? (Object) (unique ? fresh : few(random)) : null,
        (f, argument, state) -> f.equals("add") ? argument : sorted(state),
        (f, truth, random) -> f.equals("read") ? disturbed((List<?>) truth, random) : truth);
  }

  private static List<Object> sorted(Set<Object> set) {
    return set.stream().sorted(Comparator.comparing(element -> (Long) element)).toList();
  }

  private static List<Object> disturbed(@Nullable List<?> list, SplittableRandom random) {
    List<Object> other = new ArrayList<>(Objects.requireNonNull(list));
    if (!other.isEmpty() && random.nextBoolean()) {
      other.remove(random.nextInt(other.size()));
    } else {
      other.add(random.nextInt(other.size() + 1), (long) random.nextInt(5));
    }
    return other;
  }

  private static ModelUnderTest<Set<Object>> set(List<String> fs) {
    return new ModelUnderTest<>(
        "set of " + fs,
        new Elements(),
        fs,
        (f, fresh, random) -> f.equals("read") ? null : (Object) few(random),
        (f, argument, state) ->
            switch (f) {
              case "read" -> sorted(state);
              case "add" -> List.of(Objects.requireNonNull(argument), !state.contains(argument));
              default -> List.of(Objects.requireNonNull(argument), state.contains(argument));
            },
        (f, truth, random) ->
            f.equals("read")
                ? disturbed((List<?>) truth, random)
                : List.of(
                    ((List<?>) Objects.requireNonNull(truth)).getFirst(), random.nextBoolean()));
  }

  private static ModelUnderTest<Long> counter(String name, List<String> fs) {
    return new ModelUnderTest<>(
        name,
        new Counter(),
        fs,
        (f, fresh, random) -> f.equals("add") ? (Object) (random.nextInt(5) - 2L) : null,
        (f, argument, state) -> f.equals("read") ? (Object) state : argument,
        (f, truth, random) -> f.equals("read") ? (Object) (long) random.nextInt(6) : truth);
  }

  private static ModelUnderTest<VersionedRegister.State> versionedRegister() {
    return new ModelUnderTest<>(
        "versioned-register",
        new VersionedRegister(),
        List.of("read", "write", "cas"),
        (f, fresh, random) ->
            switch (f) {
              case "read" -> Arrays.asList(null, null);
              case "write" -> Arrays.asList(null, few(random));
              default -> Arrays.asList(null, List.of(few(random), few(random)));
            },
        (f, argument, state) ->
            f.equals("read")
                ? Arrays.asList(state.version(), state.value().orElse(null))
                : Arrays.asList(
                    state.version() + 1, ((List<?>) Objects.requireNonNull(argument)).getLast()),
        (f, truth, random) ->
            Arrays.asList(
                (long) random.nextInt(4), ((List<?>) Objects.requireNonNull(truth)).getLast()));
  }

  private static ModelUnderTest<Boolean> mutex() {
    return new ModelUnderTest<>(
        "mutex",
        new Mutex(),
        List.of("acquire", "release"),
        (f, fresh, random) -> null,
        (f, argument, state) -> null,
        (f, truth, random) -> truth);
  }

  private static ModelUnderTest<FencedLock.State> fencedLock() {
    return new ModelUnderTest<>(
        "fenced-lock",
        new FencedLock(),
        List.of("acquire", "release", "read"),
        (f, fresh, random) -> null,
        (f, argument, state) ->
            switch (f) {
              case "acquire" -> Math.max(1, state.last() + 1);
              case "read" -> state.held() ? (Object) state.last() : null;
              default -> null;
            },
        (f, truth, random) -> f.equals("release") ? truth : (Object) (long) random.nextInt(6));
  }

  private static ModelUnderTest<Map<Object, Object>> registers() {
    return new ModelUnderTest<>(
        "multi-register",
        new MultiRegister(),
        List.of("txn"),
        (f, fresh, random) ->
            random.nextBoolean()
                ? List.of(List.of("w", "x", few(random)), List.of("w", "y", few(random)))
                : List.of(Arrays.asList("r", "x", null)),
        (f, argument, state) ->
            ((List<?>) Objects.requireNonNull(argument)).size() == 2
                ? argument
                : List.of(Arrays.asList("r", "x", state.get("x"))),
        (f, truth, random) ->
            ((List<?>) Objects.requireNonNull(truth)).size() == 2
                ? truth
                : List.of(Arrays.asList("r", "x", few(random))));
  }

  /** Two keys, which transactions change if one of them has an expected revision. */
  private static ModelUnderTest<EtcdStore.State> etcd() {
    return new ModelUnderTest<>(
        "etcd",
        new EtcdStore(),
        List.of("txn", "txn", "range"),
        (f, fresh, random) -> {
          String key = "k" + random.nextInt(2);
          if (f.equals("range")) {
            return random.nextBoolean() ? Map.of("key", key) : Map.of("from", "a", "to", "z");
          }
          List<Object> change =
              random.nextInt(4) == 0 ? List.of("delete", key) : List.of("put", key, fresh);
          return random.nextBoolean()
              ? Map.of("then", List.of(change))
              : Map.of(
                  "if", List.of(List.of(key, "revision", few(random))), "then", List.of(change));
        },
        (f, argument, state) ->
            f.equals("range")
                ? found((Map<?, ?>) Objects.requireNonNull(argument), state)
                : changed((Map<?, ?>) Objects.requireNonNull(argument), state),
        (f, truth, random) -> {
          Map<Object, Object> lie = new HashMap<>((Map<?, ?>) Objects.requireNonNull(truth));
          lie.put("revision", 1L + random.nextInt(5));
          return lie;
        });
  }

  private static Map<String, Object> found(Map<?, ?> range, EtcdStore.State state) {
    List<Object> found = new ArrayList<>();
    state
        .entries()
        .forEach((key, entry) -> {
          if (range.get("key") == null || key.equals(range.get("key"))) {
            found.add(List.of(key, entry.value(), entry.revision(), entry.version()));
          }
        });
    return Map.of("revision", state.revision(), "count", (long) found.size(), "found", found);
  }

  private static Map<String, Object> changed(Map<?, ?> transaction, EtcdStore.State state) {
    boolean succeeds = true;
    if (transaction.get("if") instanceof List<?> conditions) {
      List<?> condition = (List<?>) conditions.getFirst();
      EtcdStore.Entry entry = state.entries().get(String.valueOf(condition.getFirst()));
      succeeds = condition.getLast().equals(entry == null ? 0L : entry.revision());
    }
    List<?> step = (List<?>) ((List<?>) Objects.requireNonNull(transaction.get("then"))).getFirst();
    boolean deletes = step.getFirst().equals("delete");
    boolean wasThere = state.entries().containsKey(String.valueOf(step.get(1)));
    boolean changes = succeeds && (!deletes || wasThere);
    return Map.of("revision", state.revision() + (changes ? 1 : 0), "succeeded", succeeds);
  }
}
