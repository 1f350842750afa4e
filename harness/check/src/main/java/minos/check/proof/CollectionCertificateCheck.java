package minos.check.proof;

import static minos.check.proof.CertificateCheck.errorUnless;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.history.Operation;
import minos.model.Elements;
import minos.model.GrowOnlySet;
import minos.model.ListAppend;
import org.jspecify.annotations.Nullable;

/**
 * Verifies certificates (proofs of a violation) about sets and lists. Each check returns why the
 * certificate is wrong, or empty.
 */
record CollectionCertificateCheck(OperationEffects effects, List<Operation> history) {

  Optional<String> check(Certificate.Lost certificate) {
    return errorUnless(
        (isReadOfAllElements(certificate.read()) || effects.model() instanceof Elements)
            && isAdd(certificate.add())
            && RealTimeOrder.precedes(certificate.add(), certificate.read())
            && effects.observedAbsent(certificate.read(), addedValue(certificate.add()))
            && history.stream().noneMatch(operation -> mayRemoveBetween(operation, certificate)),
        "The read found the element, or the element may have been removed.");
  }

  /** Whether the operation may have removed the element between the add and the read. */
  private static boolean mayRemoveBetween(Operation operation, Certificate.Lost certificate) {
    return operation.f().equals("remove")
        && !operation.isFailed()
        && !operation.equals(certificate.read())
        && addedValue(certificate.add()).equals(operation.argument())
        && RealTimeOrder.invokedAt(operation) < RealTimeOrder.completedAt(certificate.read())
        && !RealTimeOrder.precedes(operation, certificate.add());
  }

  Optional<String> check(Certificate.IncompatibleReads certificate) {
    return errorUnless(
        isReadOfAllElements(certificate.one())
            && isReadOfAllElements(certificate.other())
            && !includes(certificate.one(), certificate.other())
            && !includes(certificate.other(), certificate.one()),
        "One of the reads found everything that the other one found.");
  }

  Optional<String> check(Certificate.Shrunk certificate) {
    return errorUnless(
        isReadOfAllElements(certificate.earlier())
            && isReadOfAllElements(certificate.later())
            && RealTimeOrder.precedes(certificate.earlier(), certificate.later())
            && !includes(certificate.later(), certificate.earlier()),
        "The later read found everything that the earlier one found.");
  }

  Optional<String> check(Certificate.Misordered certificate) {
    Object first = addedValue(certificate.first());
    Object second = addedValue(certificate.second());
    boolean readShowsMisorder =
        isReadOfAllElements(certificate.read())
            && isAdd(certificate.first())
            && isAdd(certificate.second())
            && OperationEffects.resultList(certificate.read()).contains(second)
            && isMissingOrLate(certificate.read(), first, second);
    boolean addsAreOrdered =
        history.stream()
            .filter(operation -> effects.mayHaveAdded(operation, second))
            .allMatch(add -> RealTimeOrder.precedes(certificate.first(), add));
    return errorUnless(
        readShowsMisorder && addsAreOrdered, "The read may have the elements in the right order.");
  }

  /** A set has no element twice, and a list only as often as it was appended. */
  boolean hasImpossibleDuplicate(Operation read) {
    if (!isReadOfAllElements(read)) {
      return false;
    }
    Set<Object> seen = new HashSet<>();
    return OperationEffects.resultList(read).stream()
        .filter(element -> element != null && !seen.add(element))
        .anyMatch(element ->
            effects.model() instanceof GrowOnlySet
                || history.stream().filter(it -> effects.mayHaveAdded(it, element)).count() < 2);
  }

  /** Whether the read lacks {@code first} or, in a list, has it after {@code second}. */
  private boolean isMissingOrLate(Operation read, @Nullable Object first, Object second) {
    List<?> readElements = OperationEffects.resultList(read);
    return !readElements.contains(first)
        || (effects.model() instanceof ListAppend
            && readElements.indexOf(second) < readElements.indexOf(first));
  }

  /** Whether the smaller read is a subset of the larger read (for lists, a prefix). */
  private boolean includes(Operation largerRead, Operation smallerRead) {
    List<?> larger = OperationEffects.resultList(largerRead);
    List<?> smaller = OperationEffects.resultList(smallerRead);
    return effects.model() instanceof ListAppend
        ? larger.size() >= smaller.size() && larger.subList(0, smaller.size()).equals(smaller)
        : new HashSet<>(larger).containsAll(smaller);
  }

  private boolean isReadOfAllElements(Operation operation) {
    return operation.f().equals("read")
        && operation.isOk()
        && operation.result() instanceof List<?>
        && (effects.model() instanceof GrowOnlySet || effects.model() instanceof ListAppend);
  }

  private boolean isAdd(Operation operation) {
    return effects.mayHaveAdded(operation, addedValue(operation));
  }

  /** The element that an operation adds. */
  static Object addedValue(Operation operation) {
    return Objects.requireNonNull(operation.argument());
  }
}
