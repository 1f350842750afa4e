package minos.check.proof;

import static minos.check.proof.CertificateCheck.errorUnless;
import static minos.check.proof.RealTimeOrder.precedes;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.history.Operation;
import minos.model.Counter;
import minos.model.Model;

/**
 * Verifies certificates (proofs of a violation) about counters that only increase, or only
 * decrease. Returns why a certificate is wrong, or empty. Additions are counted from the
 * certificate's baseline (an earlier read) or, if it has none, from the initial count.
 */
record CounterCertificateCheck(Model<?> model, List<Operation> history) {

  Optional<String> check(Certificate.Miscounted certificate) {
    if (!(model instanceof Counter counter) || (hasIncrements() && hasDecrements())) {
      return Optional.of("The counter both increases and decreases.");
    }
    OptionalLong count = countReadBy(certificate.read());
    OptionalLong baselineCount =
        certificate.baseline().isPresent()
            ? countReadBy(certificate.baseline().get())
            : OptionalLong.of(counter.initialCount());
    if (count.isEmpty() || baselineCount.isEmpty()) {
      return Optional.of("The read found no count.");
    }
    if (certificate.baseline().isPresent()
        && !certificate.isTooHigh()
        && !precedes(certificate.baseline().get(), certificate.read())) {
      return Optional.of("The reads may have happened the other way round.");
    }
    // The sign turns a decreasing counter into an increasing one.
    long sign = hasDecrements() ? -1 : 1;
    long observedChange = sign * Math.subtractExact(count.getAsLong(), baselineCount.getAsLong());
    boolean isImpossible;
    if (certificate.isTooHigh()) {
      long maxChange = sign * sum(possibleAdditions(certificate));
      boolean isBelowInitialCount = certificate.baseline().isEmpty() && observedChange < 0;
      isImpossible =
          observedChange > maxChange || isBelowInitialCount || isNotMultipleOfDelta(observedChange);
    } else {
      long minChange = sign * sum(certainAdditions(certificate));
      isImpossible = observedChange < minChange;
    }
    return errorUnless(isImpossible, "The additions may explain the count.");
  }

  private Stream<Operation> certainAdditions(Certificate.Miscounted certificate) {
    return additions()
        .filter(add -> precedes(add, certificate.read()))
        .filter(
            add -> certificate.baseline().map(baseline -> precedes(baseline, add)).orElse(true));
  }

  private Stream<Operation> possibleAdditions(Certificate.Miscounted certificate) {
    return additions()
        .filter(add -> RealTimeOrder.invokedAt(add) < RealTimeOrder.completedAt(certificate.read()))
        .filter(
            add -> certificate.baseline().map(baseline -> !precedes(add, baseline)).orElse(true));
  }

  /** Whether all additions have the same delta, and {@code difference % delta != 0}. */
  private boolean isNotMultipleOfDelta(long difference) {
    List<Long> deltas = additions().map(CounterCertificateCheck::delta).distinct().toList();
    return deltas.size() == 1 && deltas.getFirst() != 0 && difference % deltas.getFirst() != 0;
  }

  private boolean hasIncrements() {
    return additions().anyMatch(add -> delta(add) > 0);
  }

  private boolean hasDecrements() {
    return additions().anyMatch(add -> delta(add) < 0);
  }

  private Stream<Operation> additions() {
    return history.stream()
        .filter(operation -> !operation.isFailed() && !operation.f().equals("read"));
  }

  private static long sum(Stream<Operation> additions) {
    return additions.mapToLong(CounterCertificateCheck::delta).reduce(0, Math::addExact);
  }

  private static long delta(Operation operation) {
    return Counter.added(operation.f(), operation.argument()).orElse(0L);
  }

  private static OptionalLong countReadBy(Operation read) {
    return read.f().equals("read") && read.isOk() && read.result() instanceof Long count
        ? OptionalLong.of(count)
        : OptionalLong.empty();
  }
}
