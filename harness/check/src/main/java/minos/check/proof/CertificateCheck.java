package minos.check.proof;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import minos.history.Operation;
import minos.model.Model;

/**
 * Verifies a certificate (the proof of a violation) independently of the code that produced it,
 * using only the object's history and model.
 *
 * @param history all operations on the object
 */
public record CertificateCheck(Model<?> model, List<Operation> history) {
  static final Optional<String> CONFIRMED = Optional.empty();

  /** Returns why the certificate is wrong, in one sentence; empty if it is right. */
  public Optional<String> findError(Certificate certificate) {
    if (!new HashSet<>(history).containsAll(certificate.operations())) {
      return Optional.of("The explanation names an operation that is not in the history.");
    }
    OperationEffects effects = new OperationEffects(model);
    ValueCertificateCheck values = new ValueCertificateCheck(effects, history);
    QueueCertificateCheck queues = new QueueCertificateCheck(effects, history);
    CollectionCertificateCheck collections = new CollectionCertificateCheck(effects, history);
    return switch (certificate) {
      case Certificate.UnwrittenValue it -> values.check(it);
      case Certificate.Overwritten it -> values.check(it);
      case Certificate.Reappeared it -> values.check(it);
      case Certificate.Disagreement it -> values.check(it);
      case Certificate.RemovedTooOften it -> values.check(it);
      case Certificate.Overtaken it -> queues.check(it);
      case Certificate.NeverEmpty it -> queues.check(it);
      case Certificate.PoppedFromBelow it -> queues.check(it);
      case Certificate.NotSmallest it -> queues.check(it);
      case Certificate.HeldTwice it -> new LockCertificateCheck(model, history).check(it);
      case Certificate.TokenDidNotIncrease it -> new LockCertificateCheck(model, history).check(it);
      case Certificate.Lost it -> collections.check(it);
      case Certificate.IncompatibleReads it -> collections.check(it);
      case Certificate.Shrunk it -> collections.check(it);
      case Certificate.Misordered it -> collections.check(it);
      case Certificate.Miscounted it -> new CounterCertificateCheck(model, history).check(it);
      case Certificate.NoOrder it ->
          collections.hasImpossibleDuplicate(it.refused())
                  || RefusedCas.liesWithinItsValue(it, effects, history)
              ? CONFIRMED
              : new NoOrderCertificateCheck(model, history).check(it);
      case Certificate.InProse it -> Optional.of("The explanation is not about a single object.");
    };
  }

  static Optional<String> errorUnless(boolean holds, String error) {
    return holds ? CONFIRMED : Optional.of(error);
  }
}
