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

/**
 * Looks for common register anomalies, such as a stale read, around the refused (non-linearizable)
 * call. A call "expects" the value that it read or compared with; {@code ANY} stands for no
 * particular value. "The value" is the one that the refused call read, and its "sources" are the
 * calls that write it.
 */
final class RegisterContradictionFinder {
  private static final int DISAGREEING_READS_MAX = 100;

  private final Model<?> model;
  private final Calls calls;
  private final RegisterTransitions register;
  private final BitSet core;
  private final int refusedCall;

  /** The value that the refused call read, as {@link #register} numbers it. */
  private final int readValueId;

  /** The other calls that write the value read by the refused call. */
  private final int[] sources;

  /**
   * Collects the writes of the value that the refused call read.
   *
   * @param core calls that contradict each other, including the refused call
   */
  RegisterContradictionFinder(
      RefutationFinder refutation, RegisterTransitions register, BitSet core) {
    this.model = refutation.model();
    this.calls = refutation.calls();
    this.register = register;
    this.core = core;
    this.refusedCall = refutation.violation().call();
    this.readValueId = expected(refusedCall);
    this.sources =
        calls.where(call -> call != refusedCall && written(call) == readValueId).toArray();
  }

  private int expected(int call) {
    return register.expected(calls.kind()[call]);
  }

  private int written(int call) {
    return register.writtenValue(calls.kind()[call]);
  }

  private boolean writes(int call) {
    return written(call) != ANY;
  }

  /**
   * Returns a certificate (a verifiable proof of the violation); empty if no common pattern
   * matches.
   */
  Optional<Certificate> findCertificate() {
    return readValueId == ANY
        ? Optional.empty()
        : findUnwrittenValue()
            .or(this::findLostUpdate)
            .or(this::findOverwritten)
            .or(this::findNewerValueRead)
            .or(this::findReappeared)
            .or(this::findDisagreement);
  }

  private Optional<Certificate> findUnwrittenValue() {
    return timesWritten() > 0
        ? Optional.empty()
        : Optional.of(
            new Certificate.UnwrittenValue(
                calls.operation(refusedCall), readValue(), /* writes= */ List.of()));
  }

  /** How often the value may have been set before the refused call returned. */
  private long timesWritten() {
    return possibleSources().count() + (readValueId == register.initial() ? 1 : 0);
  }

  /** The value that the refused call read, as it appears in the history. */
  private @Nullable Object readValue() {
    return model
        .access(Call.forModel(model, calls.operation(refusedCall)))
        .map(Access::found)
        .orElse(null);
  }

  private Optional<Certificate> findLostUpdate() {
    return isCasFromReadValue(refusedCall)
        ? replacedTwice().or(this::replacedTooOften)
        : Optional.empty();
  }

  /** Whether the call is a compare-and-set from the refused call's value to another value. */
  private boolean isCasFromReadValue(int call) {
    return expected(call) == readValueId && writes(call) && written(call) != readValueId;
  }

  /**
   * Looks for another compare-and-set from the same value, with no write of that value in between.
   */
  private Optional<Certificate> replacedTwice() {
    return core.stream()
        .filter(call -> call != refusedCall && isCasFromReadValue(call))
        .filter(call -> calls.returnsBefore(call, refusedCall))
        .filter(call -> possibleSources().allMatch(source -> calls.precedes(source, call)))
        .filter(call -> possibleSources().allMatch(source -> calls.precedes(source, refusedCall)))
        .boxed()
        .findFirst()
        .map(call -> lostUpdateBy(call));
  }

  /** Looks for more compare-and-sets from the value than there were writes of it. */
  private Optional<Certificate> replacedTooOften() {
    int[] earlier =
        calls
            .where(call -> isCasFromReadValue(call) && calls.returnsBefore(call, refusedCall))
            .toArray();
    return earlier.length < timesWritten() ? Optional.empty() : Optional.of(lostUpdateBy(earlier));
  }

  /** A lost update: the {@code earlier} calls replaced the value before the refused call. */
  private Certificate lostUpdateBy(int... earlier) {
    return new Certificate.RemovedTooOften(
        readValue(),
        operations(possibleSources()),
        operations(IntStream.concat(IntStream.of(earlier), IntStream.of(refusedCall))));
  }

  private List<Operation> operations(IntStream selected) {
    return selected.mapToObj(calls::operation).toList();
  }

  /** The calls that write the value and began before the refused call returned. */
  private IntStream possibleSources() {
    return IntStream.of(sources).filter(source -> calls.mayPrecede(source, refusedCall));
  }

  /** Looks for a value that was written once, read, replaced, and then read again. */
  private Optional<Certificate> findReappeared() {
    if (timesWritten() > 1) {
      return Optional.empty();
    }
    Optional<Certificate> replacedByCas =
        core.stream()
            .filter(call ->
                call != refusedCall
                    && isCasFromReadValue(call)
                    && calls.precedes(call, refusedCall))
            .boxed()
            .findFirst()
            .map(cas -> reappearedCertificate(/* firstRead= */ cas, /* replacement= */ cas));
    if (replacedByCas.isPresent()) {
      return replacedByCas; // One compare-and-set both read the value and replaced it.
    }
    OptionalInt firstRead =
        core.stream()
            .filter(call ->
                call != refusedCall && expected(call) == readValueId && !calls.isCrashed(call))
            .reduce((one, other) -> calls.returned()[one] <= calls.returned()[other] ? one : other);
    if (firstRead.isEmpty()) {
      return Optional.empty();
    }
    return core.stream()
        .filter(call -> showsOtherValue(call) && calls.precedes(firstRead.getAsInt(), call))
        .filter(call -> calls.precedes(call, refusedCall))
        .boxed()
        .findFirst()
        .map(call -> reappearedCertificate(firstRead.getAsInt(), call));
  }

  private Certificate reappearedCertificate(int firstRead, int replacement) {
    return new Certificate.Reappeared(
        calls.operation(refusedCall),
        readValue(),
        operations(possibleSources()),
        calls.operation(firstRead),
        calls.operation(replacement));
  }

  /** Whether the object held another value after the call. */
  private boolean showsOtherValue(int call) {
    int after = writes(call) ? written(call) : expected(call);
    return after != ANY && after != readValueId;
  }

  /**
   * Looks for a read that found another value, although each read's value had been written before
   * the other read began.
   */
  private Optional<Certificate> findDisagreement() {
    if (writes(refusedCall)) {
      return Optional.empty();
    }
    return core.stream()
        .filter(call -> !writes(call) && showsOtherValue(call) && !calls.isCrashed(call))
        .limit(DISAGREEING_READS_MAX)
        .filter(call -> possibleSources().allMatch(source -> calls.precedes(source, call)))
        .filter(call ->
            writersOf(expected(call), call).allMatch(source -> calls.precedes(source, refusedCall)))
        .boxed()
        .findFirst()
        .map(call ->
            new Certificate.Disagreement(
                calls.operation(call),
                calls.operation(refusedCall),
                operations(IntStream.concat(writersOf(expected(call), call), possibleSources()))));
  }

  /** The writers of a value that began before the reader returned. */
  private IntStream writersOf(int valueId, int reader) {
    return calls.where(call -> written(call) == valueId && calls.mayPrecede(call, reader));
  }

  private Optional<Certificate> findOverwritten() {
    return lastInterveningCall(call -> writes(call) && written(call) != readValueId)
        .map(write ->
            overwrittenBy(
                write, wasNewerValueRead(write) ? Evidence.SEEN_WRITE : Evidence.UNSEEN_WRITE));
  }

  private Optional<Certificate> findNewerValueRead() {
    return lastInterveningCall(
            call -> !writes(call) && expected(call) != ANY && expected(call) != readValueId)
        .map(read -> overwrittenBy(read, Evidence.READ));
  }

  private Certificate overwrittenBy(int replacement, Evidence evidence) {
    List<Operation> sourcesInCore = operations(IntStream.of(sources).filter(core::get));
    return new Certificate.Overwritten(
        calls.operation(refusedCall),
        readValue(),
        sourcesInCore,
        calls.operation(replacement),
        evidence);
  }

  /** Whether any call read from this write or from a later acknowledged write. */
  private boolean wasNewerValueRead(int write) {
    BitSet newerValues = new BitSet();
    calls
        .where(call -> writes(call) && calls.precedes(call, refusedCall))
        .filter(call -> calls.invoked()[call] >= calls.invoked()[write])
        .forEach(call -> newerValues.set(written(call)));
    return calls
        .where(call -> expected(call) != ANY && !calls.isCrashed(call))
        .anyMatch(call -> newerValues.get(expected(call)));
  }

  /** The core's last call that lies, in real time, between all sources and the refused call. */
  private Optional<Integer> lastInterveningCall(IntPredicate wanted) {
    return core.stream()
        .filter(wanted)
        .filter(call -> calls.precedes(call, refusedCall))
        .filter(call -> possibleSources().allMatch(source -> calls.precedes(source, call)))
        .boxed()
        .reduce((first, second) -> second);
  }
}
