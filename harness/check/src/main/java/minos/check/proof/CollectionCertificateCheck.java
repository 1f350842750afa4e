package minos.check.proof;

import static minos.check.proof.CertificateCheck.unless;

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
record CollectionCertificateCheck(OperationEffects contents, List<Operation> history) {

  Optional<String> check(Certificate.Lost it) {
    return unless(
        (isRead(it.read()) || contents.model() instanceof Elements)
            && adds(it.add())
            && RealTimeOrder.precedes(it.add(), it.read())
            && contents.lacked(it.read(), value(it.add()))
            && history.stream().noneMatch(operation -> mayRemoveBetween(operation, it)),
        "The read found the element, or the element may have been removed.");
  }

  private static boolean mayRemoveBetween(Operation operation, Certificate.Lost it) {
    return operation.f().equals("remove")
        && !operation.isFailed()
        && !operation.equals(it.read())
        && value(it.add()).equals(operation.invocation().value())
        && RealTimeOrder.began(operation) < RealTimeOrder.ended(it.read())
        && !RealTimeOrder.precedes(operation, it.add());
  }

  Optional<String> check(Certificate.Apart it) {
    return unless(
        isRead(it.one())
            && isRead(it.other())
            && !isAsMuch(it.one(), it.other())
            && !isAsMuch(it.other(), it.one()),
        "One of the reads found everything that the other one found.");
  }

  Optional<String> check(Certificate.Shrunk it) {
    return unless(
        isRead(it.earlier())
            && isRead(it.later())
            && RealTimeOrder.precedes(it.earlier(), it.later())
            && !isAsMuch(it.later(), it.earlier()),
        "The later read found everything that the earlier one found.");
  }

  Optional<String> check(Certificate.Misordered it) {
    Object first = value(it.first());
    Object second = value(it.second());
    boolean shown =
        isRead(it.read())
            && adds(it.first())
            && adds(it.second())
            && OperationEffects.read(it.read()).contains(second)
            && isMissingBefore(it.read(), first, second);
    boolean firstWasFirst =
        history.stream()
            .filter(operation -> contents.mayPut(operation, second))
            .allMatch(put -> RealTimeOrder.precedes(it.first(), put));
    return unless(shown && firstWasFirst, "The read may have the elements in the right order.");
  }

  private boolean isMissingBefore(Operation read, @Nullable Object first, Object second) {
    List<?> found = OperationEffects.read(read);
    return !found.contains(first)
        || (contents.model() instanceof ListAppend && found.indexOf(second) < found.indexOf(first));
  }

  /** Whether one read found all that the other found. */
  private boolean isAsMuch(Operation more, Operation less) {
    List<?> larger = OperationEffects.read(more);
    List<?> smaller = OperationEffects.read(less);
    return contents.model() instanceof ListAppend
        ? larger.size() >= smaller.size() && larger.subList(0, smaller.size()).equals(smaller)
        : new HashSet<>(larger).containsAll(smaller);
  }

  private boolean isRead(Operation operation) {
    return operation.f().equals("read")
        && operation.isOk()
        && operation.result() instanceof List<?>
        && (contents.model() instanceof GrowOnlySet || contents.model() instanceof ListAppend);
  }

  private boolean adds(Operation operation) {
    return contents.mayPut(operation, value(operation));
  }

  /** The element that an operation adds. */
  static Object value(Operation operation) {
    return Objects.requireNonNull(operation.invocation().value());
  }
}
