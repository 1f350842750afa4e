package minos.outcome;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.check.proof.Certificate;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Finds a value that nobody wrote after an object's first contradiction. The checker stops there,
 * so an accepted bug would hide it.
 */
final class LaterUnwrittenValue {
  private static final Set<String> READS = Set.of("read", "get", "dequeue");
  private static final Set<String> STORE_THEIR_ARGUMENT =
      Set.of("write", "put", "cas", "delete", "enqueue");

  /** In a counter or a string, these compute new values. */
  private static final Set<String> ADD_TO_COLLECTION = Set.of("add", "append");

  private static final Set<Object> USUAL_INITIAL_VALUES = Set.of(0L, "");

  private LaterUnwrittenValue() {}

  static Optional<Counterexample> after(Operation firstWrong, List<Operation> history) {
    List<Operation> ofObject =
        history.stream().filter(it -> Objects.equals(it.key(), firstWrong.key())).toList();
    List<Operation> reads =
        ofObject.stream().filter(it -> it.isOk() && READS.contains(it.f())).toList();
    boolean isCollection = reads.stream().anyMatch(it -> it.result() instanceof Collection);
    if (!ofObject.stream().allMatch(it -> computesNoValue(it.f(), isCollection))) {
      return Optional.empty();
    }

    Set<Object> written = new HashSet<>(USUAL_INITIAL_VALUES);
    ofObject.forEach(it -> elements(it.invocation().value()).forEach(written::add));
    // If the checker has accepted such a value, the model allows it.
    return reads.stream()
        .flatMap(read ->
            elements(read.result())
                .filter(it -> !written.contains(it))
                .map(it -> counterexample(read, it)))
        .findFirst()
        .filter(it -> it.refused().invocation().index() > firstWrong.invocation().index());
  }

  private static boolean computesNoValue(String f, boolean isCollection) {
    return READS.contains(f)
        || STORE_THEIR_ARGUMENT.contains(f)
        || (isCollection && ADD_TO_COLLECTION.contains(f));
  }

  private static Stream<?> elements(@Nullable Object value) {
    return value instanceof Collection<?> all
        ? all.stream().filter(Objects::nonNull)
        : Stream.ofNullable(value);
  }

  private static Counterexample counterexample(Operation read, Object value) {
    return new Counterexample(
        read,
        /* possible= */ List.of(),
        new Certificate.UnwrittenValue(read, value, /* writes= */ List.of()));
  }
}
