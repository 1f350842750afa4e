package minos.recorded.infer;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.check.proof.OperationFormatter;
import minos.history.Columns;
import minos.model.AddAndGetCounter;
import minos.model.Call;
import minos.model.Elements;
import minos.model.EtcdCalls;
import minos.model.EtcdStore;
import minos.model.FencedLock;
import minos.model.KeyValue;
import minos.model.Models;
import minos.model.MultiRegister;
import minos.model.OldValueStore;
import minos.model.VersionedKeyValue;
import minos.model.VersionedRegister;
import org.jspecify.annotations.Nullable;

/**
 * Finds operation results that a built-in model or check never verifies. Each method returns a
 * message fragment: {@code ignores what put returns, such as 20 at index 3}.
 */
public record IgnoredResults(Columns columns) {
  /** The initial value of each row in Jepsen's workload {@code dirty-read}. */
  private static final String INITIAL_ROW = "-1";

  /** A result that the named model ignores; empty for a custom model. */
  public Optional<String> findForModel(String name) {
    return switch (Models.named(name).orElse(null)) {
      case null -> Optional.empty();
      case MultiRegister model -> Optional.empty();
      case VersionedRegister model -> Optional.empty();
      case VersionedKeyValue model -> Optional.empty();
      case EtcdStore store -> findSuccessfulCall(call -> !EtcdCalls.isFullyCheckable(call));
      case AddAndGetCounter counter -> Optional.empty();
      case OldValueStore store ->
          findResultOfOtherUpdate(f -> new KeyValue().deed(f).orElse(null) == store.updateKind());
      case FencedLock lock -> findResultOfOtherUpdate("acquire"::equals);
      case Elements set -> findInformativeUpdate(call -> !ModelInference.returnsChangedFlag(call));
      default -> findResultOfOtherUpdate(f -> false);
    };
  }

  /**
   * A result that the named aggregate check ignores, even with {@code :strict}.
   *
   * @param name the name of the check with its options, such as {@code bank:100}
   */
  public Optional<String> findForCheck(String name) {
    boolean usesUpdateResults = name.equals("monotonic");
    Set<String> receiving = Set.of("watch", "final-watch", "fetch");
    Optional<String> unusedResult =
        findResultOfOtherUpdate(f -> usesUpdateResults || receiving.contains(f));
    return switch (name) {
      case "dirty-read", "sequential" -> unusedResult.or(this::findUnwrittenValue);
      case "unique-ids" -> unusedResult.or(() -> findSuccessfulCall(call -> call.result() == null));
      default -> unusedResult;
    };
  }

  /**
   * Finds an update whose result may say that it did not happen, such as the value that a cas
   * found.
   */
  public Optional<String> findRefusal() {
    return findInformativeUpdate(IgnoredResults::mayBeRefused)
        .map(found -> found + ", which may mean that it was refused: record that as fail or info");
  }

  private static boolean mayBeRefused(Call call) {
    if (call.f().equals("cas") && call.argument() instanceof List<?> pair && pair.size() == 2) {
      // A cas that returns its new value, or a count of one, has swapped.
      return !Objects.equals(pair.getLast(), call.result())
          && !Long.valueOf(1).equals(call.result());
    }
    return String.valueOf(call.result())
        .matches("(?is)false|.*(err|fail|time.?out|unknown|refus|reject|abort|conflict).*");
  }

  private Optional<String> findSuccessfulCall(Predicate<Call> isIgnored) {
    return describeFirst(
        columns
            .operations()
            .boxed()
            .filter(operation ->
                columns.isOk(operation) && isIgnored.test(Call.of(columns.operation(operation)))));
  }

  /**
   * Finds an update whose result carries information that the model or check does not use.
   *
   * @param isUsed whether the model or check verifies the results of the updates with this name
   */
  private Optional<String> findResultOfOtherUpdate(Predicate<String> isUsed) {
    List<String> names = UpdateResults.UPDATE_NAMES.stream().filter(isUsed.negate()).toList();
    return describeFirst(UpdateResults.of(columns, names).informativeUpdates().stream());
  }

  /** Finds a matching update that returned neither its argument nor a mere acknowledgement. */
  private Optional<String> findInformativeUpdate(Predicate<Call> condition) {
    return describeFirst(
        UpdateResults.of(columns, UpdateResults.UPDATE_NAMES).informativeUpdates().stream()
            .filter(update -> condition.test(Call.of(columns.operation(update)))));
  }

  /**
   * Finds a read of a value that was never written. In the workload {@code sequential}, a subkey
   * such as 4_1 counts as written if 4 was.
   */
  private Optional<String> findUnwrittenValue() {
    Set<String> writtenValues = new HashSet<>(Set.of(INITIAL_ROW));
    columns
        .operations()
        .forEach(
            operation -> flatten(columns.argumentValue(operation)).forEach(writtenValues::add));
    return describeFirst(
        columns
            .operations()
            .boxed()
            .filter(
                operation -> columns.isOk(operation) && columns.nameOf(operation).endsWith("read"))
            .filter(read ->
                flatten(columns.resultValue(read))
                    .anyMatch(value -> !wasWritten(value, writtenValues))));
  }

  private static boolean wasWritten(String value, Set<String> writtenValues) {
    return writtenValues.contains(value) || writtenValues.contains(withoutSubkeySuffix(value));
  }

  private static String withoutSubkeySuffix(String value) {
    return value.replaceFirst("_\\d+$", "");
  }

  private static Stream<String> flatten(@Nullable Object value) {
    return value instanceof List<?> list
        ? list.stream().flatMap(IgnoredResults::flatten)
        : Stream.ofNullable(value).map(String::valueOf);
  }

  private Optional<String> describeFirst(Stream<Integer> operations) {
    return operations
        .findFirst()
        .flatMap(operation -> columns.operation(operation).completion())
        .map(completion ->
            "ignores what %s returns, such as %.80s at index %d"
                .formatted(
                    completion.f(),
                    OperationFormatter.value(completion.value()),
                    completion.index()));
  }
}
