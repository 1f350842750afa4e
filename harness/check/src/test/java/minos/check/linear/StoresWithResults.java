package minos.check.linear;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import minos.model.AddAndGetCounter;
import minos.model.KeyValue;
import minos.model.OldValueStore;
import minos.model.OneValue;
import minos.model.VersionedKeyValue;
import minos.model.VersionedRegister;

/** Key-values whose updates return something, and appends that begin with each other. */
final class StoresWithResults {
  private StoresWithResults() {}

  static List<ModelUnderTest<?>> all() {
    return List.of(
        versioned(),
        returningOld(OneValue.Deed.WRITE, "put"),
        returningOld(OneValue.Deed.APPEND, "append"),
        returningOldUniqueValues(OneValue.Deed.WRITE, List.of("get", "put", "put")),
        returningOldUniqueValues(OneValue.Deed.WRITE, List.of("get", "put", "append")),
        returningOldUniqueValues(OneValue.Deed.APPEND, List.of("get", "put", "append", "append")),
        addAndGet(),
        numbers(""),
        numbers(" "));
  }

  private static ModelUnderTest<Long> addAndGet() {
    return new ModelUnderTest<>(
        "add-returns-count",
        new AddAndGetCounter(0L),
        List.of("inc", "inc", "read"),
        (f, fresh, random) -> null,
        (f, argument, count) -> f.equals("inc") ? count + 1 : count,
        (f, truth, random) -> (long) random.nextInt(5));
  }

  private static ModelUnderTest<VersionedRegister.State> versioned() {
    return new ModelUnderTest<>(
        "versioned-key-value",
        new VersionedKeyValue(),
        List.of("get", "put"),
        (f, fresh, random) ->
            f.equals("get") ? null : List.of((long) random.nextInt(3), "v" + fresh),
        (f, argument, state) ->
            argument instanceof List<?> put
                ? put.getFirst().equals(state.version()) ? "OK" : "ErrVersion"
                : List.of(state.version(), state.value().orElse("")),
        (f, truth, random) ->
            f.equals("get")
                ? List.of(1L, "v" + random.nextInt(4))
                : List.of("OK", "ErrVersion", "ErrMaybe").get(random.nextInt(3)));
  }

  private static ModelUnderTest<Optional<Object>> returningOld(OneValue.Deed deed, String update) {
    OldValueStore model = new OldValueStore(deed, null);
    return new ModelUnderTest<>(
        model.name(),
        model,
        List.of("get", update),
        (f, fresh, random) -> f.equals("get") ? null : "v" + random.nextInt(3),
        (f, argument, state) -> state.orElse(""),
        (f, truth, random) -> "v" + random.nextInt(3));
  }

  /** These need no search. */
  private static ModelUnderTest<Optional<Object>> returningOldUniqueValues(
      OneValue.Deed deed, List<String> fs) {
    OldValueStore model = new OldValueStore(deed, null);
    return new ModelUnderTest<>(
        model.name() + " with unique values and " + fs,
        model,
        fs,
        (f, fresh, random) -> f.equals("get") ? null : random.nextInt(12) == 0 ? "" : fresh + ";",
        (f, argument, state) -> state.orElse(f.equals("get") ? null : ""),
        (f, truth, random) ->
            switch (random.nextInt(4)) {
              case 0 -> random.nextBoolean() ? null : "";
              case 1 -> random.nextInt(4) + ";";
              case 2 -> String.valueOf(truth).replaceAll("[^;]*;$", "");
              default -> Objects.toString(truth, "") + random.nextInt(6) + ";";
            });
  }

  /** Appends of 1, 11, 111 and so on; without a separator, a text comes apart in several ways. */
  private static ModelUnderTest<Optional<Object>> numbers(String separator) {
    return new ModelUnderTest<>(
        "key-value with append of '%s1', '%1$s11', ...".formatted(separator),
        new KeyValue(""),
        List.of("get", "append"),
        (f, fresh, random) -> f.equals("get") ? null : separator + "1".repeat((int) fresh + 1),
        (f, argument, state) -> f.equals("get") ? state.orElse(null) : argument,
        (f, truth, random) -> f.equals("get") ? separator + "1".repeat(random.nextInt(5)) : truth);
  }
}
