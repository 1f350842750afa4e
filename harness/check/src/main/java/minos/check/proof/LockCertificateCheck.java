package minos.check.proof;

import static minos.check.proof.CertificateCheck.errorUnless;
import static minos.check.proof.RealTimeOrder.precedes;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import minos.history.Operation;
import minos.model.FencedLock;
import minos.model.Model;

/**
 * Verifies certificates (proofs of a violation) about locks with fencing tokens. Each check returns
 * why the certificate is wrong, or empty.
 */
record LockCertificateCheck(Model<?> model, List<Operation> history) {

  Optional<String> check(Certificate.HeldTwice certificate) {
    if (!isAcquire(certificate.first())
        || !isAcquire(certificate.second())
        || certificate.first().equals(certificate.second())) {
      return Optional.of("The operations are not two successful acquires.");
    }
    long lastCompletion =
        Math.max(
            RealTimeOrder.completedAt(certificate.first()),
            RealTimeOrder.completedAt(certificate.second()));
    boolean hasNoReleaseInBetween =
        history.stream()
            .filter(operation -> operation.f().equals("release") && !operation.isFailed())
            .filter(release -> RealTimeOrder.invokedAt(release) < lastCompletion)
            .allMatch(release ->
                precedes(release, certificate.first()) && precedes(release, certificate.second()));
    return errorUnless(hasNoReleaseInBetween, "The lock may have been released in between.");
  }

  Optional<String> check(Certificate.TokenDidNotIncrease certificate) {
    OptionalLong earlier = token(certificate.earlier());
    OptionalLong later = token(certificate.later());
    if (earlier.isEmpty() || later.isEmpty() || certificate.earlier().equals(certificate.later())) {
      return Optional.of("The operations did not both return a token.");
    }
    boolean decreased = earlier.getAsLong() > later.getAsLong();
    boolean same = earlier.getAsLong() == later.getAsLong();
    boolean isOrdered = precedes(certificate.earlier(), certificate.later());
    boolean reusedByAcquire = same && isAcquire(certificate.later());
    boolean grantedTwice = reusedByAcquire && isAcquire(certificate.earlier());
    boolean isViolation = isOrdered ? (decreased || reusedByAcquire) : grantedTwice;
    return errorUnless(isViolation, "The token may have increased.");
  }

  private boolean isAcquire(Operation operation) {
    return model instanceof FencedLock && operation.f().equals("acquire") && operation.isOk();
  }

  /** The lock's token while the operation took effect. */
  private OptionalLong token(Operation operation) {
    Object value = operation.f().equals("release") ? operation.argument() : operation.result();
    return model instanceof FencedLock && operation.isOk() && value instanceof Long token
        ? OptionalLong.of(token)
        : OptionalLong.empty();
  }
}
