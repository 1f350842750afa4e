package minos.recorded.infer;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.check.proof.OperationFormatter;
import minos.history.Columns;
import minos.history.Values;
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
import minos.model.OneValue;
import minos.model.VersionedKeyValue;
import minos.model.VersionedRegister;
import org.jspecify.annotations.Nullable;

/**
 * Finds a result in a history that a built-in model or check would accept whatever it is. Each
 * finding is the predicate of a sentence: {@code ignores what put returns, such as 20 at index 3}.
 */
public record IgnoredResults(Columns columns) {
  /** The rows of Jepsen's workload {@code dirty-read} hold this before the first write. */
  private static final String INITIAL_ROW = "-1";

  /** What the model with this name ignores; empty for a model of the user. */
  public Optional<String> ofModel(String name) {
    return switch (Models.named(name).orElse(null)) {
      case null -> Optional.empty();
      case MultiRegister usesAll -> Optional.empty();
      case VersionedRegister usesAll -> Optional.empty();
      case VersionedKeyValue usesAll -> Optional.empty();
      case EtcdStore store -> ofOk(call -> !EtcdCalls.tellsAll(call));
      case AddAndGetCounter counter -> ofNilReads();
      case OldValueStore store ->
          ofUpdates(call -> new KeyValue().deed(call.f()).orElse(null) == store.returning());
      case FencedLock lock -> ofUpdates(call -> call.f().equals("acquire"));
      case Elements set -> ofUpdates(ModelInference::saysWhetherChanged).or(this::ofNilReads);
      case OneValue register -> ofUpdates(call -> false);
      default -> ofUpdates(call -> false).or(this::ofNilReads);
    };
  }

  /**
   * What the aggregate check with this name and these options ignores, even with {@code :strict}.
   */
  public Optional<String> ofCheck(String name) {
    return ofUpdates(call -> name.equals("monotonic"))
        .or(() -> name.matches("dirty-read|sequential") ? ofUnwritten() : Optional.empty())
        .or(() ->
            name.equals("unique-ids") ? ofOk(call -> call.result() == null) : Optional.empty());
  }

  /** A cas that returned 0 where each returns 0 or 1, as a script of Redis does for no and yes. */
  public Optional<String> ofRefusedCas() {
    Predicate<Call> isCas = call -> call.f().equals("cas");
    Predicate<Call> isNo = call -> Long.valueOf(0).equals(call.result());
    Predicate<Call> isYes = call -> Long.valueOf(1).equals(call.result());
    return ofUpdates(isCas.and(isNo).negate())
        .filter(what -> ofOk(isCas.and(isNo.or(isYes).negate())).isEmpty())
        .map(what -> what + ", which may mean that it was refused: record that as fail");
  }

  private Optional<String> ofOk(Predicate<Call> isIgnored) {
    return first(
        IntStream.range(0, columns.size())
            .boxed()
            .filter(one -> columns.isOk(one) && isIgnored.test(Call.of(columns.operation(one)))));
  }

  private Optional<String> ofUpdates(Predicate<Call> isUsed) {
    return first(
        UpdateResults.of(columns, UpdateResults.UPDATES).telling().stream()
            .filter(update -> !isUsed.test(Call.of(columns.operation(update)))));
  }

  /**
   * In counters, sets and lists a read of nil matches any state. It may as well say that the object
   * is empty or lost, so it is harmless only as long as nothing is known to be there.
   */
  private Optional<String> ofNilReads() {
    BitSet filled = new BitSet();
    for (int event = 0; event < columns.events(); event++) {
      int one = columns.event(event) >> 1;
      boolean isRead = columns.fAt(columns.f(one)).equals("read");
      boolean isNil = isRead && columns.result(one) == Values.NIL;
      if (columns.isOk(one)
          && isNil
          && event == columns.invoked(one)
          && filled.get(columns.key(one))) {
        return first(Stream.of(one));
      } else if (columns.isOk(one)
          && !isNil
          && event == columns.completed(one)
          && !(isRead && isEmpty(one))) {
        filled.set(columns.key(one));
      }
    }
    return Optional.empty();
  }

  private boolean isEmpty(int read) {
    Object found = columns.values().get(columns.result(read));
    return List.of().equals(found) || Long.valueOf(0).equals(found);
  }

  /**
   * A result with a value that is no argument of any operation, nor a subkey such as 4_1 of one.
   */
  private Optional<String> ofUnwritten() {
    Set<String> known = new HashSet<>(Set.of(INITIAL_ROW));
    IntStream.range(0, columns.size())
        .forEach(one -> leaves(columns.values().get(columns.argument(one))).forEach(known::add));
    return first(
        IntStream.range(0, columns.size())
            .boxed()
            .filter(one -> columns.isOk(one) && columns.fAt(columns.f(one)).endsWith("read"))
            .filter(read ->
                leaves(columns.values().get(columns.result(read)))
                    .anyMatch(value ->
                        !known.contains(value)
                            && !known.contains(value.replaceFirst("_\\d+$", "")))));
  }

  private static Stream<String> leaves(@Nullable Object value) {
    return value instanceof List<?> list
        ? list.stream().flatMap(IgnoredResults::leaves)
        : Stream.ofNullable(value).map(String::valueOf);
  }

  private Optional<String> first(Stream<Integer> operations) {
    return operations
        .findFirst()
        .flatMap(one -> columns.operation(one).completion())
        .map(end ->
            "ignores what %s returns, such as %.80s at index %d"
                .formatted(end.f(), OperationFormatter.value(end.value()), end.index()));
  }
}
