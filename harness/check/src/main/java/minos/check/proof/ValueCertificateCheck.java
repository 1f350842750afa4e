package minos.check.proof;

import static minos.check.proof.CertificateCheck.CONFIRMED;
import static minos.check.proof.CertificateCheck.unless;
import static minos.check.proof.RealTimeOrder.began;
import static minos.check.proof.RealTimeOrder.ended;
import static minos.check.proof.RealTimeOrder.precedes;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/** Checks certificates about values that one operation writes and another one finds. */
record ValueCertificateCheck(OperationEffects contents, List<Operation> history) {

  Optional<String> check(Certificate.Unfounded it) {
    if (!contents.found(it.finder(), it.value())) {
      return Optional.of("The operation did not find the value.");
    }
    return unless(
        !contents.isThereAtFirst(it.finder()) && sources(it.value(), it.finder()).isEmpty(),
        "The value was the initial one, or may have been written in time.");
  }

  Optional<String> check(Certificate.Overwritten it) {
    if (!contents.found(it.finder(), it.value())) {
      return Optional.of("The operation did not find the value.");
    }
    if (!contents.replaces(it.since(), it.value()) || !precedes(it.since(), it.finder())) {
      return Optional.of(
          "The value may have been replaced only after the operation that found it had begun.");
    }
    return sources(it.value(), it.finder()).stream()
        .filter(source -> !precedes(source, it.since()))
        .map(source -> "The value may have been written again after it was replaced.")
        .findFirst();
  }

  Optional<String> check(Certificate.CameBack it) {
    boolean hasOneSource =
        sources(it.value(), it.finder()).size() + (contents.isThereAtFirst(it.finder()) ? 1 : 0)
            <= 1;
    return unless(
        contents.found(it.finder(), it.value())
            && contents.found(it.seen(), it.value())
            && contents.replaces(it.since(), it.value())
            && (it.seen().equals(it.since()) || precedes(it.seen(), it.since()))
            && precedes(it.since(), it.finder())
            && hasOneSource,
        "The value may have been written again.");
  }

  Optional<String> check(Certificate.Disagreement it) {
    return unless(
        contents.onlyFinds(it.one())
            && contents.onlyFinds(it.other())
            && !Objects.equals(contents.value(it.one()), contents.value(it.other()))
            && allPrecede(contents.value(it.one()), it.one(), it.other())
            && allPrecede(contents.value(it.other()), it.other(), it.one()),
        "One of the values may have been written between the reads.");
  }

  /**
   * Whether every operation that may have written the value found by {@code finder} ended before
   * {@code other} began.
   */
  private boolean allPrecede(@Nullable Object value, Operation finder, Operation other) {
    return sources(value, finder).stream().allMatch(source -> precedes(source, other));
  }

  Optional<String> check(Certificate.TakenTwice it) {
    List<Operation> receivers =
        it.receivers().stream().distinct().filter(op -> contents.takes(op, it.value())).toList();
    long end = receivers.stream().mapToLong(RealTimeOrder::ended).max().orElse(0);
    List<Operation> puts =
        history.stream()
            .filter(operation -> contents.mayPut(operation, it.value()))
            .filter(operation -> began(operation) < end)
            .toList();
    int there = puts.size() + (it.receivers().stream().anyMatch(contents::isThereAtFirst) ? 1 : 0);
    boolean wasPutBefore =
        puts.stream().allMatch(put -> receivers.stream().allMatch(taker -> precedes(put, taker)));
    return receivers.size() > there
            || (receivers.size() > 1 && wasPutBefore && contents.isOneValue())
        ? CONFIRMED
        : Optional.of(
            "The value was taken %d times, and had been added %d times."
                .formatted(receivers.size(), there));
  }

  /** All other operations that may have put the value there before the finder ended. */
  private List<Operation> sources(@Nullable Object value, Operation finder) {
    return history.stream()
        .filter(operation -> !operation.equals(finder))
        .filter(operation -> began(operation) < ended(finder))
        .filter(operation -> contents.mayPut(operation, value))
        .toList();
  }
}
