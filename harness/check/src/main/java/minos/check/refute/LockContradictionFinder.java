package minos.check.refute;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.history.Operation;

/**
 * Looks for common contradictions in a lock with fencing tokens.
 *
 * @param refusedCall the non-linearizable call
 */
record LockContradictionFinder(Calls calls, int refusedCall) {

  /** Returns a proof of the violation; empty if no common pattern matches. */
  Optional<Certificate> findCertificate() {
    return heldTwice().or(this::tokenDidNotIncrease);
  }

  /** Looks for another acquire such that no release can lie between it and the refused one. */
  private Optional<Certificate> heldTwice() {
    int lastReleaseReturn =
        callsNamed("release")
            .filter(release -> calls.mayPrecede(release, refusedCall))
            .map(release -> calls.returned()[release])
            .max()
            .orElse(-1);
    boolean overlapsRelease = lastReleaseReturn > calls.invoked()[refusedCall];
    if (!calls.f(refusedCall).equals("acquire") || overlapsRelease) {
      return Optional.empty();
    }
    return callsNamed("acquire")
        .filter(acquire -> acquire != refusedCall && calls.returnsBefore(acquire, refusedCall))
        .filter(acquire -> calls.invoked()[acquire] > lastReleaseReturn)
        .boxed()
        .max(Comparator.comparingInt(acquire -> calls.returned()[acquire]))
        .map(acquire ->
            new Certificate.HeldTwice(calls.operation(acquire), calls.operation(refusedCall)));
  }

  private Optional<Certificate> tokenDidNotIncrease() {
    Optional<Long> refusedToken = token(refusedCall);
    if (refusedToken.isEmpty()) {
      return Optional.empty();
    }
    boolean refusedIsAcquire = calls.f(refusedCall).equals("acquire");
    return calls
        .where(call ->
            call != refusedCall
                && !calls.isCrashed(call)
                && hasTokenConflict(call, refusedToken.get(), refusedIsAcquire))
        .boxed()
        .max(Comparator.comparingInt(call -> calls.returned()[call]))
        .map(call ->
            new Certificate.TokenDidNotIncrease(
                calls.operation(call), calls.operation(refusedCall)));
  }

  private boolean hasTokenConflict(int call, long refusedToken, boolean refusedIsAcquire) {
    Optional<Long> token = token(call);
    if (token.isEmpty()) {
      return false;
    }
    boolean reusesToken = refusedIsAcquire && token.get() == refusedToken;
    if (calls.precedes(call, refusedCall)) {
      return token.get() > refusedToken || reusesToken;
    }
    // Concurrent calls conflict only if two acquires got the same token.
    return reusesToken && calls.f(call).equals("acquire") && calls.returnsBefore(call, refusedCall);
  }

  private IntStream callsNamed(String f) {
    return calls.where(call -> calls.f(call).equals(f));
  }

  private Optional<Long> token(int call) {
    Operation operation = calls.operation(call);
    Object value = operation.f().equals("release") ? operation.argument() : operation.result();
    return value instanceof Long token ? Optional.of(token) : Optional.empty();
  }
}
