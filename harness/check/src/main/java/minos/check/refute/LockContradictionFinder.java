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

  /** Returns a certificate; empty if no common pattern matches. */
  Optional<Certificate> findCertificate() {
    return heldTwice().or(this::tokenFell);
  }

  private Optional<Certificate> heldTwice() {
    int lastReleaseReturn =
        callsNamed("release")
            .filter(release -> calls.invoked()[release] < calls.returned()[refusedCall])
            .map(release -> calls.returned()[release])
            .max()
            .orElse(-1);
    boolean overlapsRelease = lastReleaseReturn > calls.invoked()[refusedCall];
    if (!calls.f(refusedCall).equals("acquire") || overlapsRelease) {
      return Optional.empty();
    }
    return callsNamed("acquire")
        .filter(other ->
            other != refusedCall && calls.returned()[other] < calls.returned()[refusedCall])
        .filter(other -> calls.invoked()[other] > lastReleaseReturn)
        .boxed()
        .max(Comparator.comparingInt(other -> calls.returned()[other]))
        .map(other ->
            new Certificate.HeldTwice(calls.operation(other), calls.operation(refusedCall)));
  }

  private Optional<Certificate> tokenFell() {
    Optional<Long> refusedToken = token(refusedCall);
    if (refusedToken.isEmpty()) {
      return Optional.empty();
    }
    boolean mustGrow = calls.f(refusedCall).equals("acquire");
    return IntStream.range(0, calls.size())
        .filter(call ->
            call != refusedCall
                && !calls.isCrashed(call)
                && hasTokenConflict(call, refusedToken.get(), mustGrow))
        .boxed()
        .max(Comparator.comparingInt(call -> calls.returned()[call]))
        .map(
            call -> new Certificate.TokenFell(calls.operation(call), calls.operation(refusedCall)));
  }

  private boolean hasTokenConflict(int call, long refusedToken, boolean mustGrow) {
    Optional<Long> token = token(call);
    if (token.isEmpty()) {
      return false;
    }
    boolean reusesToken = mustGrow && token.get() == refusedToken;
    if (calls.precedes(call, refusedCall)) {
      return token.get() > refusedToken || reusesToken;
    }
    // Concurrent calls conflict only if two acquires got the same token.
    return reusesToken
        && calls.f(call).equals("acquire")
        && calls.returned()[call] < calls.returned()[refusedCall];
  }

  private IntStream callsNamed(String f) {
    return IntStream.range(0, calls.size()).filter(call -> calls.f(call).equals(f));
  }

  private Optional<Long> token(int call) {
    Operation operation = calls.operation(call);
    Object value =
        operation.f().equals("release") ? operation.invocation().value() : operation.result();
    return value instanceof Long token ? Optional.of(token) : Optional.empty();
  }
}
