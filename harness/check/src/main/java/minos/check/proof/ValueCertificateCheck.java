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

/** Verifies certificates about values that one operation writes and another reads. Each check returns why the certificate is wrong, or empty. */
record ValueCertificateCheck(OperationEffects effects, List<Operation> history) {

  Optional<String> check(Certificate.Unfounded certificate) {
    if (!effects.observed(certificate.finder(), certificate.value())) {
      return Optional.of("The operation did not find the value.");
    }
    return errorUnless(
        !effects.fitsInitialState(certificate.finder())
            && sources(certificate.value(), certificate.finder()).isEmpty(),
        "The value was the initial one, or may have been written in time.");
  }

  Optional<String> check(Certificate.Overwritten certificate) {
    if (!effects.observed(certificate.finder(), certificate.value())) {
      return Optional.of("The operation did not find the value.");
    }
    if (!effects.replaces(certificate.since(), certificate.value())
        || !precedes(certificate.since(), certificate.finder())) {
      return Optional.of(
          "The value may have been replaced only after the operation that found it had begun.");
    }
    return errorUnless(
        sourcesPrecede(certificate.value(), certificate.finder(), certificate.since()),
        "The value may have been written again after it was replaced.");
  }

  Optional<String> check(Certificate.CameBack certificate) {
    int writeCount = sources(certificate.value(), certificate.finder()).size();
    boolean isInitialValue = effects.fitsInitialState(certificate.finder());
    boolean hasOneSource = writeCount + (isInitialValue ? 1 : 0) <= 1;
    return errorUnless(
        effects.observed(certificate.finder(), certificate.value())
            && effects.observed(certificate.seen(), certificate.value())
            && effects.replaces(certificate.since(), certificate.value())
            && (certificate.seen().equals(certificate.since())
                || precedes(certificate.seen(), certificate.since()))
            && precedes(certificate.since(), certificate.finder())
            && hasOneSource,
        "The value may have been written again.");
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

  Optional<String> check(Certificate.TakenTwice certificate) {
    List<Operation> removals =
        certificate.receivers().stream()
            .distinct()
            .filter(op -> effects.removes(op, certificate.value()))
            .toList();
    long end = removals.stream().mapToLong(RealTimeOrder::completedAt).max().orElse(0);
    List<Operation> puts =
        history.stream()
            .filter(operation -> effects.mayHaveAdded(operation, certificate.value()))
            .filter(operation -> invokedAt(operation) < end)
            .toList();
    boolean isInitialValue = certificate.receivers().stream().anyMatch(effects::fitsInitialState);
    int timesAdded = puts.size() + (isInitialValue ? 1 : 0);
    boolean wasPutBefore =
        puts.stream()
            .allMatch(put -> removals.stream().allMatch(removal -> precedes(put, removal)));
    // A register holds one copy of a value, however often it was written before the removals.
    boolean removesOneCopyTwice = removals.size() > 1 && wasPutBefore && effects.isOneValue();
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
