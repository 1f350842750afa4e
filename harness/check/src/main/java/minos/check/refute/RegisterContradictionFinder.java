package minos.check.refute;

import static minos.check.calls.RegisterTransitions.ANY;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.calls.RegisterTransitions;
import minos.check.proof.Certificate;
import minos.check.proof.Certificate.Overwritten.Evidence;
import minos.history.Operation;
import minos.model.Access;
import minos.model.Call;
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/** Looks for common contradictions in registers, such as a stale read. */
final class RegisterContradictionFinder {
  private static final int CANDIDATES_MAX = 100;

  private final Model<?> model;
  private final Calls calls;
  private final RegisterTransitions values;
  private final BitSet core;
  private final int last;
  private final int value;

  /** The calls, except the refused one, that write the value that the refused call found. */
  private final int[] sources;

  /**
   * @param core calls that contradict each other, the refused one among them
   */
  RegisterContradictionFinder(
      RefutationFinder refutation, RegisterTransitions values, BitSet core) {
    this.model = refutation.model();
    this.calls = refutation.calls();
    this.values = values;
    this.core = core;
    this.last = refutation.refused().call();
    this.value = found(last);
    this.sources =
        IntStream.range(0, calls.size())
            .filter(call -> call != last && left(call) == value)
            .toArray();
  }

  private int found(int call) {
    return values.found(calls.kind()[call]);
  }

  private int left(int call) {
    return values.left(calls.kind()[call]);
  }

  /** Returns a certificate for the contradiction; empty if it is not one of the common ones. */
  Optional<Certificate> rule() {
    return value == ANY
        ? Optional.empty()
        : unfounded()
            .or(this::takenTwice)
            .or(this::overwritten)
            .or(this::seenOtherwise)
            .or(this::cameBack)
            .or(this::disagreement);
  }

  private Optional<Certificate> unfounded() {
    return timesThere() > 0
        ? Optional.empty()
        : Optional.of(new Certificate.Unfounded(calls.operation(last), name(), List.of()));
  }

  /** How often the register may have got the value before the refused call returned. */
  private long timesThere() {
    return timely().count() + (value == values.initial() ? 1 : 0);
  }

  /** The value that the refused call found. */
  private @Nullable Object name() {
    return model
        .access(Call.forModel(model, calls.operation(last)))
        .map(Access::found)
        .orElse(null);
  }

  private Optional<Certificate> takenTwice() {
    return replaces(last) ? takenTwiceAtOnce().or(this::takenTooOften) : Optional.empty();
  }

  /** Whether the call replaced the value that the refused call found. */
  private boolean replaces(int call) {
    return found(call) == value && left(call) != ANY && left(call) != value;
  }

  /**
   * Looks for another call that replaced the value, although nobody can have written it again in
   * between.
   */
  private Optional<Certificate> takenTwiceAtOnce() {
    return core.stream()
        .filter(call -> call != last && replaces(call))
        .filter(call -> calls.returned()[call] < calls.returned()[last])
        .filter(call -> timely().allMatch(put -> calls.precedes(put, call)))
        .filter(call -> timely().allMatch(put -> calls.precedes(put, last)))
        .boxed()
        .findFirst()
        .map(call -> taken(call));
  }

  private Optional<Certificate> takenTooOften() {
    int[] earlier =
        IntStream.range(0, calls.size())
            .filter(call -> replaces(call) && calls.returned()[call] < calls.returned()[last])
            .toArray();
    return earlier.length < timesThere() ? Optional.empty() : Optional.of(taken(earlier));
  }

  /**
   * @param earlier the calls that took the value before the refused one
   */
  private Certificate taken(int... earlier) {
    return new Certificate.TakenTwice(
        name(),
        operations(timely()),
        operations(IntStream.concat(IntStream.of(earlier), IntStream.of(last))));
  }

  private List<Operation> operations(IntStream some) {
    return some.mapToObj(calls::operation).toList();
  }

  /** The calls that write the value and began before the refused call returned. */
  private IntStream timely() {
    return IntStream.of(sources).filter(put -> calls.invoked()[put] < calls.returned()[last]);
  }

  /**
   * Looks for evidence that the value had been replaced, although only one call can have written
   * it.
   */
  private Optional<Certificate> cameBack() {
    if (timesThere() > 1) {
      return Optional.empty();
    }
    Optional<Certificate> swapped =
        core.stream()
            .filter(call -> call != last && replaces(call) && calls.precedes(call, last))
            .boxed()
            .findFirst()
            .map(call -> cameBack(call, call));
    if (swapped.isPresent()) {
      return swapped;
    }
    OptionalInt seen =
        core.stream()
            .filter(call -> call != last && found(call) == value && !calls.isCrashed(call))
            .reduce((one, other) -> calls.returned()[one] <= calls.returned()[other] ? one : other);
    if (seen.isEmpty()) {
      return Optional.empty();
    }
    return core.stream()
        .filter(call -> isAnother(call) && calls.precedes(seen.getAsInt(), call))
        .filter(call -> calls.precedes(call, last))
        .boxed()
        .findFirst()
        .map(call -> cameBack(seen.getAsInt(), call));
  }

  private Certificate cameBack(int seen, int since) {
    return new Certificate.CameBack(
        calls.operation(last),
        name(),
        operations(timely()),
        calls.operation(seen),
        calls.operation(since));
  }

  /** Whether the object held another value after the call. */
  private boolean isAnother(int call) {
    int after = left(call) == ANY ? found(call) : left(call);
    return after != ANY && after != value;
  }

  /**
   * Looks for a read that found another value, although each of the two values had been written
   * before the other read began.
   */
  private Optional<Certificate> disagreement() {
    if (left(last) != ANY) {
      return Optional.empty();
    }
    return core.stream()
        .filter(call -> left(call) == ANY && isAnother(call) && !calls.isCrashed(call))
        .limit(CANDIDATES_MAX)
        .filter(call -> timely().allMatch(put -> calls.precedes(put, call)))
        .filter(call -> puts(found(call), call).allMatch(put -> calls.precedes(put, last)))
        .boxed()
        .findFirst()
        .map(call ->
            new Certificate.Disagreement(
                calls.operation(call),
                calls.operation(last),
                operations(IntStream.concat(puts(found(call), call), timely()))));
  }

  /** The calls that write the value {@code other} and began before {@code finder} returned. */
  private IntStream puts(int other, int finder) {
    return IntStream.range(0, calls.size())
        .filter(call -> left(call) == other && calls.invoked()[call] < calls.returned()[finder]);
  }

  private Optional<Certificate> overwritten() {
    return between(call -> left(call) != ANY && left(call) != value)
        .map(write ->
            overwritten(write, sawNewer(write) ? Evidence.SEEN_WRITE : Evidence.UNSEEN_WRITE));
  }

  private Optional<Certificate> seenOtherwise() {
    return between(call -> left(call) == ANY && found(call) != ANY && found(call) != value)
        .map(other -> overwritten(other, Evidence.READ));
  }

  private Certificate overwritten(int since, Evidence evidence) {
    List<Operation> origins = operations(IntStream.of(sources).filter(core::get));
    return new Certificate.Overwritten(
        calls.operation(last), name(), origins, calls.operation(since), evidence);
  }

  /** Whether some call read the value of that write, or of a later acknowledged one. */
  private boolean sawNewer(int write) {
    BitSet newer = new BitSet();
    IntStream.range(0, calls.size())
        .filter(call -> left(call) != ANY && calls.precedes(call, last))
        .filter(call -> calls.invoked()[call] >= calls.invoked()[write])
        .forEach(call -> newer.set(left(call)));
    return IntStream.range(0, calls.size())
        .filter(call -> found(call) != ANY && !calls.isCrashed(call))
        .anyMatch(call -> newer.get(found(call)));
  }

  /**
   * Finds a call that began after all writes of the value had returned, and that returned before
   * the refused call began.
   */
  private Optional<Integer> between(IntPredicate wanted) {
    return core.stream()
        .filter(wanted)
        .filter(call -> calls.precedes(call, last))
        .filter(call -> timely().allMatch(source -> calls.precedes(source, call)))
        .boxed()
        .reduce((first, second) -> second);
  }
}
