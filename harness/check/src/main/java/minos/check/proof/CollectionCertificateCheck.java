package minos.check.proof;

import static minos.check.proof.CertificateCheck.objectUnless;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import minos.history.Operation;
import minos.model.Elements;
import minos.model.GrowOnlySet;
import minos.model.ListAppend;
import org.jspecify.annotations.Nullable;

/** Checks certificates about sets and lists. */
record CollectionCertificateCheck(OperationEffects effects, List<Operation> history) {

  Optional<String> check(Certificate.Lost certificate) {
    return objectUnless(
        (isRead(certificate.read()) || effects.model() instanceof Elements)
            && adds(certificate.add())
            && RealTimeOrder.precedes(certificate.add(), certificate.read())
            && effects.lacked(certificate.read(), value(certificate.add()))
            && history.stream().noneMatch(operation -> mayRemoveBetween(operation, certificate)),
        "The read found the element, or the element may have been removed.");
  }

  private static boolean mayRemoveBetween(Operation operation, Certificate.Lost certificate) {
    return operation.f().equals("remove")
        && !operation.isFailed()
        && !operation.equals(certificate.read())
        && value(certificate.add()).equals(operation.invocation().value())
        && RealTimeOrder.began(operation) < RealTimeOrder.ended(certificate.read())
        && !RealTimeOrder.precedes(operation, certificate.add());
  }

  Optional<String> check(Certificate.Apart certificate) {
    return objectUnless(
        isRead(certificate.one())
            && isRead(certificate.other())
            && !includes(certificate.one(), certificate.other())
            && !includes(certificate.other(), certificate.one()),
        "One of the reads found everything that the other one found.");
  }

  Optional<String> check(Certificate.Shrunk certificate) {
    return objectUnless(
        isRead(certificate.earlier())
            && isRead(certificate.later())
            && RealTimeOrder.precedes(certificate.earlier(), certificate.later())
            && !includes(certificate.later(), certificate.earlier()),
        "The later read found everything that the earlier one found.");
  }

  Optional<String> check(Certificate.Misordered certificate) {
    Object first = value(certificate.first());
    Object second = value(certificate.second());
    boolean readShowsMisorder =
        isRead(certificate.read())
            && adds(certificate.first())
            && adds(certificate.second())
            && OperationEffects.resultList(certificate.read()).contains(second)
            && isMissingBefore(certificate.read(), first, second);
    boolean firstWasFirst =
        history.stream()
            .filter(operation -> effects.mayPut(operation, second))
            .allMatch(put -> RealTimeOrder.precedes(certificate.first(), put));
    return objectUnless(
        readShowsMisorder && firstWasFirst, "The read may have the elements in the right order.");
  }

  private boolean isMissingBefore(Operation read, @Nullable Object first, Object second) {
    List<?> found = OperationEffects.resultList(read);
    return !found.contains(first)
        || (effects.model() instanceof ListAppend && found.indexOf(second) < found.indexOf(first));
  }

  /** Whether one read found all that the other found. */
  private boolean includes(Operation more, Operation less) {
    List<?> larger = OperationEffects.resultList(more);
    List<?> smaller = OperationEffects.resultList(less);
    return effects.model() instanceof ListAppend
        ? larger.size() >= smaller.size() && larger.subList(0, smaller.size()).equals(smaller)
        : new HashSet<>(larger).containsAll(smaller);
  }

  private boolean isRead(Operation operation) {
    return operation.f().equals("read")
        && operation.isOk()
        && operation.result() instanceof List<?>
        && (effects.model() instanceof GrowOnlySet || effects.model() instanceof ListAppend);
  }

  private boolean adds(Operation operation) {
    return effects.mayPut(operation, value(operation));
  }

  /** The element that an operation adds. */
  static Object value(Operation operation) {
    return Objects.requireNonNull(operation.invocation().value());
  }
}
