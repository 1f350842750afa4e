package minos.check.proof;

import static minos.check.proof.CertificateCheck.unless;
import static minos.check.proof.RealTimeOrder.precedes;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import minos.history.Operation;
import minos.model.FencedLock;
import minos.model.Model;

/** Checks certificates about locks with fencing tokens. */
record LockCertificateCheck(Model<?> model, List<Operation> history) {

  Optional<String> check(Certificate.HeldTwice it) {
    if (!isAcquire(it.first()) || !isAcquire(it.second()) || it.first().equals(it.second())) {
      return Optional.of("The operations are not two successful acquires.");
    }
    long end = Math.max(RealTimeOrder.ended(it.first()), RealTimeOrder.ended(it.second()));
    return unless(
        history.stream()
            .filter(operation -> operation.f().equals("release") && !operation.isFailed())
            .filter(release -> RealTimeOrder.began(release) < end)
            .allMatch(release -> precedes(release, it.first()) && precedes(release, it.second())),
        "The lock may have been released in between.");
  }

  Optional<String> check(Certificate.TokenFell it) {
    OptionalLong earlier = token(it.earlier());
    OptionalLong later = token(it.later());
    if (earlier.isEmpty() || later.isEmpty() || it.earlier().equals(it.later())) {
      return Optional.of("The operations did not both return a token.");
    }
    boolean fell = earlier.getAsLong() > later.getAsLong();
    boolean same = earlier.getAsLong() == later.getAsLong();
    boolean isOrdered = precedes(it.earlier(), it.later());
    return unless(
        isOrdered
            ? fell || (same && isAcquire(it.later()))
            : same && isAcquire(it.earlier()) && isAcquire(it.later()),
        "The token may have increased.");
  }

  private boolean isAcquire(Operation operation) {
    return model instanceof FencedLock && operation.f().equals("acquire") && operation.isOk();
  }

  /** The lock's token while the operation took effect. */
  private OptionalLong token(Operation operation) {
    Object said =
        operation.f().equals("release") ? operation.invocation().value() : operation.result();
    return model instanceof FencedLock && operation.isOk() && said instanceof Long token
        ? OptionalLong.of(token)
        : OptionalLong.empty();
  }
}
