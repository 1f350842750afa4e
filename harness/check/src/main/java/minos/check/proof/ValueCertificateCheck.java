package minos.check.proof;

import static minos.check.proof.CertificateCheck.CONFIRMED;
import static minos.check.proof.CertificateCheck.errorUnless;
import static minos.check.proof.RealTimeOrder.completedAt;
import static minos.check.proof.RealTimeOrder.invokedAt;
import static minos.check.proof.RealTimeOrder.precedes;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Verifies certificates (claimed proofs of a violation) about values that one operation writes and
 * another reads. A source of a value is an operation that may have written it. Each check returns
 * why the certificate is wrong, or empty.
 */
record ValueCertificateCheck(OperationEffects effects, List<Operation> history) {

  Optional<String> check(Certificate.UnwrittenValue certificate) {
    if (!effects.observed(certificate.reader(), certificate.value())) {
      return Optional.of("The operation did not find the value.");
    }
    return errorUnless(
        !effects.fitsInitialState(certificate.reader())
            && sources(certificate.value(), certificate.reader()).isEmpty(),
        "The value was the initial one, or may have been written in time.");
  }

  Optional<String> check(Certificate.Overwritten certificate) {
    if (!effects.observed(certificate.reader(), certificate.value())) {
      return Optional.of("The operation did not find the value.");
    }
    if (!effects.provesReplaced(certificate.intervening(), certificate.value())
        || !precedes(certificate.intervening(), certificate.reader())) {
      return Optional.of(
          "The value may have been replaced only after the operation that found it had begun.");
    }
    return errorUnless(
        sourcesPrecede(certificate.value(), certificate.reader(), certificate.intervening()),
        "The value may have been written again after it was replaced.");
  }

  Optional<String> check(Certificate.Reappeared certificate) {
    int writeCount = sources(certificate.value(), certificate.reader()).size();
    boolean isInitialValue = effects.fitsInitialState(certificate.reader());
    boolean hasAtMostOneSource = writeCount + (isInitialValue ? 1 : 0) <= 1;
    boolean wasReadTwice =
        effects.observed(certificate.reader(), certificate.value())
            && effects.observed(certificate.earlierRead(), certificate.value());
    return errorUnless(
        wasReadTwice && wasReplacedBetweenReads(certificate) && hasAtMostOneSource,
        "The value may have been written again.");
  }

  private boolean wasReplacedBetweenReads(Certificate.Reappeared certificate) {
    return effects.provesReplaced(certificate.intervening(), certificate.value())
        && (certificate.earlierRead().equals(certificate.intervening())
            || precedes(certificate.earlierRead(), certificate.intervening()))
        && precedes(certificate.intervening(), certificate.reader());
  }

  Optional<String> check(Certificate.Disagreement certificate) {
    Operation one = certificate.one();
    Operation other = certificate.other();
    return errorUnless(
        effects.isPureRead(one)
            && effects.isPureRead(other)
            && !Objects.equals(effects.readValue(one), effects.readValue(other))
            && sourcesPrecede(effects.readValue(one), one, other)
            && sourcesPrecede(effects.readValue(other), other, one),
        "One of the values may have been written between the reads.");
  }

  /** Whether every possible source of the reader's value ended before {@code other} began. */
  private boolean sourcesPrecede(@Nullable Object value, Operation reader, Operation other) {
    return sources(value, reader).stream().allMatch(source -> precedes(source, other));
  }

  Optional<String> check(Certificate.RemovedTooOften certificate) {
    List<Operation> removals =
        certificate.removals().stream()
            .distinct()
            .filter(op -> effects.removes(op, certificate.value()))
            .toList();
    long lastRemovalCompletion =
        removals.stream().mapToLong(RealTimeOrder::completedAt).max().orElse(0);
    List<Operation> adds =
        history.stream()
            .filter(operation -> effects.mayHaveAdded(operation, certificate.value()))
            .filter(operation -> invokedAt(operation) < lastRemovalCompletion)
            .toList();
    boolean isInitialValue = certificate.removals().stream().anyMatch(effects::fitsInitialState);
    int timesAdded = adds.size() + (isInitialValue ? 1 : 0);
    boolean allAddsPrecedeRemovals =
        adds.stream()
            .allMatch(add -> removals.stream().allMatch(removal -> precedes(add, removal)));
    // A register holds one copy of a value, however often it was written before the removals.
    boolean removesOneCopyTwice =
        removals.size() > 1 && allAddsPrecedeRemovals && effects.holdsSingleValue();
    return removals.size() > timesAdded || removesOneCopyTwice
        ? CONFIRMED
        : Optional.of(
            "The value was taken %d times, and had been added %d times."
                .formatted(removals.size(), timesAdded));
  }

  /** All other operations that may have written the value before the reader ended. */
  private List<Operation> sources(@Nullable Object value, Operation reader) {
    return history.stream()
        .filter(operation -> !operation.equals(reader))
        .filter(operation -> invokedAt(operation) < completedAt(reader))
        .filter(operation -> effects.mayHaveAdded(operation, value))
        .toList();
  }
}
