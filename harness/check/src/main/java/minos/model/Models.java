package minos.model;

import static java.util.Map.entry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The built-in models by name. */
public final class Models {
  private static final Set<Class<?>> BUILT_IN =
      all().stream().map(Object::getClass).collect(Collectors.toUnmodifiableSet());

  private Models() {}

  /** All models, the simplest first. */
  public static List<Model<?>> all() {
    return all(/* initial= */ null, NilReads.ABSENT);
  }

  public static Optional<Model<?>> named(String name) {
    return named(name, /* initial= */ null, NilReads.ABSENT);
  }

  /**
   * Looks up a model by name. Models that do not hold single values ignore the other arguments.
   *
   * @param initial the value before the first write; null for nil
   * @param nilReads how to interpret a read that returns null
   */
  public static Optional<Model<?>> named(String name, @Nullable Object initial, NilReads nilReads) {
    return all(initial, nilReads).stream().filter(model -> model.name().equals(name)).findFirst();
  }

  public static boolean isBuiltIn(Model<?> model) {
    return model instanceof DerivedModel<?> derived
        ? isBuiltIn(derived.baseModel())
        : BUILT_IN.contains(model.getClass());
  }

  /** A description of each model, by its name. */
  public static Map<String, String> summaries() {
    Map<String, String> summaries = new LinkedHashMap<>();
    allWithSummaries(/* initial= */ null, NilReads.ABSENT)
        .forEach(each -> summaries.put(each.getKey().name(), each.getValue()));
    return summaries;
  }

  private static List<Model<?>> all(@Nullable Object initial, NilReads nilReads) {
    return allWithSummaries(initial, nilReads).stream().<Model<?>>map(Map.Entry::getKey).toList();
  }

  private static List<Map.Entry<Model<?>, String>> allWithSummaries(
      @Nullable Object initial, NilReads nilReads) {
    return List.of(
        entry(new Register(initial, nilReads), "a register with read and write, initially nil"),
        entry(
            new CasRegister(initial, nilReads),
            "a register with cas, which replaces the value if it is the expected one"),
        entry(
            new KeyValue(initial, nilReads),
            "the value of one key with get, put, cas, delete and append"),
        entry(
            new MultiRegister(initial, nilReads),
            "several registers that transactions read and write together"),
        entry(
            new VersionedRegister(),
            "a register whose values have versions: [version, value], as in Jepsen's tests of"
                + " etcd"),
        entry(
            new VersionedKeyValue(),
            "a key whose put takes effect only at the version that it names, as in MIT 6.5840"),
        entry(
            new OldValueStore(OneValue.Deed.WRITE, initial),
            "a key whose put returns the value that it replaced"),
        entry(
            new OldValueStore(OneValue.Deed.APPEND, initial),
            "a key whose append returns the previous string"),
        entry(new Mutex(), "a lock with acquire and release; any process may release it"),
        entry(
            new FencedLock(), "a lock with fencing tokens: each acquire returns a greater number"),
        entry(
            initial instanceof Long count ? new Counter(count) : new Counter(),
            "a counter with add, increment, decrement and read"),
        entry(
            new AddAndGetCounter(initial instanceof Long count ? count : 0L),
            "a counter whose add, increment and decrement return the new count"),
        entry(new GrowOnlySet(), "a set with add, and read of all elements"),
        entry(new Elements(), "a set with add, remove and contains, and read of all elements"),
        entry(
            new EtcdStore(),
            "the whole store of etcd with revisions, transactions and leases, as its robustness"
                + " tests record it"),
        entry(new ListAppend(), "a list with append, and read of all values"),
        entry(new FifoQueue(), "a queue that dequeues the oldest value first"),
        entry(new PriorityQueue(), "a queue that dequeues the smallest number first"),
        entry(new Stack(), "a stack with push and pop, the newest value first"));
  }

  /** Whether the model can begin with this initial value; every model accepts null. */
  public static boolean begins(Model<?> model, @Nullable Object initial) {
    return switch (model) {
      case OneValue register -> true;
      case OldValueStore store -> true;
      case MultiRegister registers -> true;
      case Counter counter -> initial == null || initial instanceof Long;
      case AddAndGetCounter counter -> initial == null || initial instanceof Long;
      default -> initial == null;
    };
  }

  /** The names of all models for messages: {@code register, cas-register, key-value}. */
  public static String names() {
    return all().stream().map(Model::name).collect(Collectors.joining(", "));
  }
}
