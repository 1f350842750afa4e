package minos.lineage;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.history.Op;
import minos.history.Operation;
import minos.outcome.ObjectChanges;
import minos.run.OperationEffect;
import org.jspecify.annotations.Nullable;

/**
 * The change that a wrong answer lacks.
 *
 * @param promise the operation after which clients could count on the change: the change itself, or
 *     a read that returned it
 */
record MissingWrite(Operation write, Operation promise) {

  /** Empty unless the counterexample leaves no doubt about which change is missing. */
  static Optional<MissingWrite> in(Counterexample counterexample, List<Operation> history) {
    Operation wrong = counterexample.refused();
    // An answer took effect after its request, and after the request of each change that it shows.
    long effectFrom =
        counterexample.core().stream()
            .filter(it -> isWrite(it) && saw(wrong, it))
            .mapToLong(it -> it.invocation().time())
            .filter(start -> wrong.result() instanceof Collection<?> && start <= end(wrong))
            .reduce(wrong.invocation().time(), Math::max);
    List<Operation> earlier =
        counterexample.core().stream().filter(it -> it.isOk() && end(it) <= effectFrom).toList();
    if (wrong.f().equals("dequeue")) {
      return skippedEnqueue(counterexample, earlier, history);
    }
    // A change that ended before the source of the wrong value began was rightly overwritten.
    long sourceStart =
        history.stream()
            .filter(it ->
                Objects.equals(it.key(), wrong.key())
                    && isWrite(it)
                    && valueOf(it) != null
                    && Objects.equals(valueOf(it), stateSeenBy(wrong)))
            .mapToLong(it -> it.invocation().time())
            .findFirst()
            .orElse(Long.MIN_VALUE);
    List<MissingWrite> candidates =
        Stream.concat(
                earlier.stream().filter(MissingWrite::isWrite).map(it -> new MissingWrite(it, it)),
                earlier.stream()
                    .filter(it -> !isWrite(it))
                    .flatMap(read ->
                        history.stream()
                            .filter(it ->
                                isWrite(it)
                                    && !it.isFailed()
                                    && Objects.equals(it.key(), read.key())
                                    && shows(read.result(), it))
                            .map(it ->
                                new MissingWrite(
                                    it, it.isOk() && end(it) < end(read) ? it : read))))
            .filter(it -> !saw(wrong, it.write()) && end(it.promise()) > sourceStart)
            .distinct()
            .toList();
    boolean isAnyMissing =
        !Set.of("acquire", "release").contains(wrong.f())
            && candidates.stream().map(it -> String.valueOf(valueOf(it.write()))).distinct().count()
                == candidates.size();
    return candidates.size() == 1 || isAnyMissing
        ? candidates.stream().max(Comparator.comparingLong(it -> end(it.promise())))
        : Optional.empty();
  }

  /** An element that nobody had taken, and that was ahead of the one that a dequeue returned. */
  private static Optional<MissingWrite> skippedEnqueue(
      Counterexample counterexample, List<Operation> earlier, List<Operation> history) {
    Operation wrong = counterexample.refused();
    List<Operation> ofQueue =
        history.stream()
            .filter(
                it -> Objects.equals(it.key(), wrong.key()) && it.invocation().time() <= end(wrong))
            .toList();
    long aheadUntil =
        ofQueue.stream()
            .filter(it -> shows(wrong.result(), it))
            .findFirst()
            .orElse(wrong)
            .invocation()
            .time();
    // A dequeue with an unknown outcome may have taken the oldest ones, so the newest is followed.
    return earlier.stream()
        .filter(it -> it.f().equals("enqueue") && end(it) <= aheadUntil)
        .filter(enqueue -> ofQueue.stream().noneMatch(it -> it.isOk() && saw(it, enqueue)))
        .max(Comparator.comparingLong(MissingWrite::end))
        .map(it -> new MissingWrite(it, it));
  }

  static boolean isWrite(Operation operation) {
    return OperationEffect.of(operation.f(), operation.invocation().value()).mayWrite();
  }

  /** The value that a change stores. */
  static @Nullable Object valueOf(Operation write) {
    return ObjectChanges.valueOf(write);
  }

  /** What an operation found, or a compare-and-set expected. */
  static @Nullable Object stateSeenBy(Operation operation) {
    if (operation.f().equals("cas") && operation.invocation().value() instanceof List<?> pair) {
      return pair.getFirst();
    }
    return OperationEffect.of(operation.f(), operation.invocation().value()).reads()
        ? operation.result()
        : null;
  }

  /** Whether an operation found, or expected, the value of a write. */
  static boolean saw(Operation operation, Operation write) {
    return shows(stateSeenBy(operation), write);
  }

  static boolean shows(@Nullable Object state, Operation write) {
    Object value = valueOf(write);
    return value != null
        && (value.equals(state) || (state instanceof Collection<?> all && all.contains(value)));
  }

  static long end(Operation operation) {
    return operation.completion().orElse(operation.invocation()).time();
  }

  /** The node that answered, rather than one that redirected; empty if the client does not say. */
  static String nodeOf(Operation operation) {
    Map<String, Object> fields = operation.completion().map(Op::extra).orElse(Map.of());
    return String.valueOf(fields.getOrDefault(Op.REDIRECTED_TO, fields.getOrDefault("node", "")));
  }

  long startNanos() {
    return write.invocation().time();
  }

  long promisedNanos() {
    return end(promise);
  }
}
