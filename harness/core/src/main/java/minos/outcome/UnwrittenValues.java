package minos.outcome;

import static java.util.stream.Collectors.toSet;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.proof.Certificate;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Separates the answers with a value that nobody wrote from the rest of a history. The checker
 * stops at an object's first contradiction, so either bug would hide the other one.
 */
public final class UnwrittenValues {
  private static final Set<String> READS = Set.of("read", "get", "dequeue");
  private static final Set<String> STORE_THEIR_ARGUMENT =
      Set.of("write", "put", "cas", "delete", "enqueue");

  /** In a counter or a string, these compute new values. */
  private static final Set<String> ADD_TO_COLLECTION = Set.of("add", "append");

  private static final Set<Object> USUAL_INITIAL_VALUES = Set.of(0L, "");

  /**
   * The events that all further checks of a history may read. Where operations compute values, each
   * check finds only one more wrong answer for each object.
   */
  private static final long RECHECKED_EVENTS_MAX = 3_000_000;

  private UnwrittenValues() {}

  /** A history without those answers, and its outcome, which has a violation. */
  public record Rest(History history, Outcome outcome) {}

  /**
   * Checks a history again without its values out of nowhere. An answer less only allows more
   * orders, so what is found is a violation in the whole history, too.
   *
   * @return empty if the history has no such value, or the rest has no violation
   */
  public static Optional<Rest> findRest(
      History whole, Verdict ofWhole, Function<History, Verdict> check) {
    if (ofWhole.validity() != Validity.INVALID
        || Symptoms.findings(RunCheck.HISTORY, ofWhole, whole.operations()).stream()
            .noneMatch(Finding::isUnwrittenValue)) {
      return Optional.empty();
    }
    Set<Long> ignored = new HashSet<>();
    Map<Long, Object> corrected = new HashMap<>();
    whole.operations().stream()
        .collect(Collectors.groupingBy(it -> Optional.ofNullable(it.key())))
        .values()
        .forEach(ofObject -> sortOut(ofObject, ignored, corrected));
    refusedIn(ofWhole).filter(it -> !corrected.containsKey(it)).forEach(ignored::add);

    Optional<Rest> found = Optional.empty();
    for (long events = 0; events < RECHECKED_EVENTS_MAX; events += whole.ops().size()) {
      History rest = weakened(whole, ignored, corrected);
      Verdict verdict = check.apply(rest);
      if (verdict.validity() != Validity.INVALID) {
        break;
      }
      Outcome ofRest = Outcome.EMPTY.withHistoryVerdict(verdict, rest.operations());
      if (!ofRest.findings().stream().allMatch(Finding::isUnwrittenValue)) {
        found = Optional.of(new Rest(rest, ofRest));
      }
      if (!ignored.addAll(refusedIn(verdict).toList())) {
        break;
      }
    }
    return found;
  }

  /** Finds such a value after an object's first contradiction. */
  static Optional<Counterexample> after(Operation firstWrong, List<Operation> history) {
    List<Operation> ofObject =
        history.stream().filter(it -> Objects.equals(it.key(), firstWrong.key())).toList();
    // If the checker has accepted such a value, the model allows it.
    return in(ofObject).stream()
        .findFirst()
        .filter(it -> index(it.reader()) > index(firstWrong))
        .map(it -> new Counterexample(it.reader(), /* possible= */ List.of(), it));
  }

  /** All such values of one object, in order; none if its operations compute values. */
  private static List<Certificate.UnwrittenValue> in(List<Operation> ofObject) {
    List<Operation> reads =
        ofObject.stream().filter(it -> it.isOk() && READS.contains(it.f())).toList();
    boolean isCollection = reads.stream().anyMatch(it -> it.result() instanceof Collection);
    if (!ofObject.stream().allMatch(it -> computesNoValue(it.f(), isCollection))) {
      return List.of();
    }
    Set<Object> written = new HashSet<>(USUAL_INITIAL_VALUES);
    ofObject.forEach(it -> elements(it.invocation().value()).forEach(written::add));
    return reads.stream()
        .flatMap(read ->
            elements(read.result())
                .filter(it -> !written.contains(it))
                .map(it -> new Certificate.UnwrittenValue(read, it, /* writes= */ List.of())))
        .toList();
  }

  /**
   * A wrong element may stay in a collection, and then all later reads have it. It may be a damaged
   * form of one element, but explains no further one that is missing.
   */
  private static void sortOut(
      List<Operation> ofObject, Set<Long> ignored, Map<Long, Object> corrected) {
    ObjectChanges changes = new ObjectChanges(ofObject);
    Map<Long, List<Certificate.UnwrittenValue>> byRead =
        in(ofObject).stream().collect(Collectors.groupingBy(it -> index(it.reader())));
    byRead.forEach((index, wrong) -> {
      Operation read = wrong.getFirst().reader();
      if (read.result() instanceof Collection<?> all
          && changes.countMissedBy(read) > wrong.size()) {
        Set<Object> values = wrong.stream().map(Certificate.UnwrittenValue::value).collect(toSet());
        corrected.put(index, all.stream().filter(it -> !values.contains(it)).toList());
      } else {
        ignored.add(index);
      }
    });
  }

  private static Stream<Long> refusedIn(Verdict verdict) {
    return Verdicts.counterexamples(verdict)
        .filter(it -> it.certificate().anomalyName().equals(Symptoms.UNWRITTEN_VALUE))
        .map(it -> index(it.refused()));
  }

  /** An ignored operation that may have changed something gets an unknown outcome. */
  private static History weakened(History whole, Set<Long> ignored, Map<Long, Object> corrected) {
    Map<Long, Op> replacements = new HashMap<>();
    int unusedProcess = whole.ops().stream().mapToInt(Op::process).max().orElse(0) + 1;
    for (Operation operation : whole.operations()) {
      Op start = operation.invocation();
      Op end = operation.completion().orElse(start);
      if (ignored.contains(start.index())) {
        boolean isRead = ObjectChanges.isRead(operation);
        int process = isRead ? start.process() : unusedProcess++;
        replacements.put(start.index(), copy(start, process, Op.Type.INVOKE, start.value()));
        replacements.put(
            end.index(), copy(end, process, isRead ? Op.Type.FAIL : Op.Type.INFO, start.value()));
      } else if (corrected.containsKey(start.index())) {
        replacements.put(end.index(), end.withValue(corrected.get(start.index())));
      }
    }
    return new History(
        whole.ops().stream().map(op -> replacements.getOrDefault(op.index(), op)).toList());
  }

  private static Op copy(Op op, int process, Op.Type type, @Nullable Object value) {
    return new Op(op.index(), op.time(), process, type, op.f(), op.key(), value, Map.of());
  }

  private static long index(Operation operation) {
    return operation.invocation().index();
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
}
