package minos.check.proof;

import static minos.check.proof.CertificateCheck.errorUnless;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import minos.history.Operation;
import minos.model.Elements;
import minos.model.GrowOnlySet;
import minos.model.ListAppend;
import org.jspecify.annotations.Nullable;

/** Verifies certificates about sets and lists. Each check returns why the certificate is wrong, or empty. */
record CollectionCertificateCheck(OperationEffects effects, List<Operation> history) {

  Optional<String> check(Certificate.Lost certificate) {
    return errorUnless(
        (isRead(certificate.read()) || effects.model() instanceof Elements)
            && isAdd(certificate.add())
            && RealTimeOrder.precedes(certificate.add(), certificate.read())
            && effects.observedAbsent(certificate.read(), value(certificate.add()))
            && history.stream().noneMatch(operation -> mayRemoveBetween(operation, certificate)),
        "The read found the element, or the element may have been removed.");
  }

  /** Whether the operation may have removed the element between the add and the read. */
  private static boolean mayRemoveBetween(Operation operation, Certificate.Lost certificate) {
    return operation.f().equals("remove")
        && !operation.isFailed()
        && !operation.equals(certificate.read())
        && value(certificate.add()).equals(operation.invocation().value())
        && RealTimeOrder.invokedAt(operation) < RealTimeOrder.completedAt(certificate.read())
        && !RealTimeOrder.precedes(operation, certificate.add());
  }

  Optional<String> check(Certificate.Apart certificate) {
    return errorUnless(
        isRead(certificate.one())
            && isRead(certificate.other())
            && !includes(certificate.one(), certificate.other())
            && !includes(certificate.other(), certificate.one()),
        "One of the reads found everything that the other one found.");
  }

  Optional<String> check(Certificate.Shrunk certificate) {
    return errorUnless(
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
            && isAdd(certificate.first())
            && isAdd(certificate.second())
            && OperationEffects.resultList(certificate.read()).contains(second)
            && isMissingBefore(certificate.read(), first, second);
    boolean addsAreOrdered =
        history.stream()
            .filter(operation -> effects.mayHaveAdded(operation, second))
            .allMatch(put -> RealTimeOrder.precedes(certificate.first(), put));
    return errorUnless(
        readShowsMisorder && addsAreOrdered, "The read may have the elements in the right order.");
  }

  /** Whether the read lacks {@code first} or, in a list, has it after {@code second}. */
  private boolean isMissingBefore(Operation read, @Nullable Object first, Object second) {
    List<?> found = OperationEffects.resultList(read);
    return !found.contains(first)
        || (effects.model() instanceof ListAppend && found.indexOf(second) < found.indexOf(first));
  }

  /** Whether the smaller read is a subset of the larger read (for lists, a prefix). */
  private boolean includes(Operation largerRead, Operation smallerRead) {
    List<?> larger = OperationEffects.resultList(largerRead);
    List<?> smaller = OperationEffects.resultList(smallerRead);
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

  private boolean isAdd(Operation operation) {
    return effects.mayHaveAdded(operation, value(operation));
  }

  /** The element that an operation adds. */
  static Object value(Operation operation) {
    return Objects.requireNonNull(operation.invocation().value());
  }
}
