package minos.check.proof;

import static minos.check.proof.RealTimeOrder.completedAt;
import static minos.check.proof.RealTimeOrder.invokedAt;
import static minos.check.proof.RealTimeOrder.precedes;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.history.Operation;
import minos.model.Access;
import minos.model.Call;
import minos.model.Elements;
import minos.model.FifoQueue;
import minos.model.MismatchCalls;
import minos.model.Model;
import minos.model.PriorityQueue;
import minos.model.Stack;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a certificate that lists operations with no legal order. Tries all their orders, and
 * checks that every unlisted operation is irrelevant.
 *
 * <p>Reads are irrelevant, and so are operations on other elements of a set, queue or stack. A
 * register write is irrelevant if no listed operation can have read it, because it began too late
 * or was overwritten first.
 */
record NoOrderCertificateCheck(Model<?> model, List<Operation> history) {
  private static final int CONFIGURATIONS_MAX = 200_000;

  private static final String WHOLE_OBJECT = "";

  /**
   * What a call reads and writes at one location. A register has one location. In a set, each
   * element is a location whose value says whether the element is present. An {@link Access}
   * "finds" the value that it reads, and "leaves" the value that it writes.
   */
  private record LocatedAccess(Object location, Access access) {}

  /** Returns why the certificate is not confirmed; empty if it is. */
  Optional<String> check(Certificate.NoOrder certificate) {
    long violationIndex = completedAt(certificate.refused());
    if (violationIndex == RealTimeOrder.NEVER
        || !certificate.operations().contains(certificate.refused())) {
      return Optional.of("The operation that no order explains may have had no effect.");
    }
    Set<Operation> listed = Set.copyOf(certificate.operations());
    Optional<Operation> relevantUnlisted =
        history.stream()
            .filter(operation -> !operation.isFailed() && invokedAt(operation) < violationIndex)
            .filter(operation -> !listed.contains(operation))
            .filter(operation -> !canBeLeftOut(operation, certificate.operations(), violationIndex))
            .findFirst();
    if (relevantUnlisted.isPresent()) {
      return Optional.of(
          "The %s at index %d may explain the listed operations."
              .formatted(relevantUnlisted.get().f(), invokedAt(relevantUnlisted.get())));
    }
    Optional<Boolean> hasLegalOrder =
        ExhaustiveOrderSearch.run(
                model, certificate.operations(), violationIndex, CONFIGURATIONS_MAX)
            .hasLegalOrder();
    if (hasLegalOrder.isEmpty()) {
      return Optional.of("The listed operations have too many orders to try them all again.");
    }
    return hasLegalOrder.get()
        ? Optional.of("The listed operations have a legal order.")
        : CertificateCheck.CONFIRMED;
  }

  private boolean canBeLeftOut(Operation operation, List<Operation> listed, long violationIndex) {
    if (model.onlyReads(Call.forModel(model, operation))) {
      return true;
    }
    if (model instanceof Elements || model.access(Call.forModel(model, operation)).isPresent()) {
      return isUnreadByListed(operation, listed, violationIndex);
    }
    return switch (model) {
      case FifoQueue queue -> usesOnlyOtherValues(operation, listed, violationIndex);
      case PriorityQueue queue -> usesOnlyOtherValues(operation, listed, violationIndex);
      case Stack stack -> usesOnlyOtherValues(operation, listed, violationIndex);
      default -> false;
    };
  }

  /** Whether a queue or stack operation cannot have added or removed a value of the listed ones. */
  private static boolean usesOnlyOtherValues(
      Operation operation, List<Operation> listed, long violationIndex) {
    boolean isUnfinishedRemoval = !isAddition(operation) && completedAt(operation) > violationIndex;
    if (isUnfinishedRemoval && areAllRemoved(listed, violationIndex)) {
      return true;
    }
    Object value = value(operation);
    return value != null
        && listed.stream()
            .filter(other -> completedAt(other) <= violationIndex || other.isUnknown())
            .noneMatch(other -> Objects.equals(value(other), value));
  }

  /** Whether the listed operations had removed all their added values by the violation. */
  private static boolean areAllRemoved(List<Operation> listed, long violationIndex) {
    return listed.stream()
        .filter(NoOrderCertificateCheck::isAddition)
        .allMatch(add -> {
          long additions = withSameValue(listed, add).filter(other -> isAddition(other)).count();
          long removals =
              withSameValue(listed, add)
                  .filter(other -> !isAddition(other) && completedAt(other) <= violationIndex)
                  .count();
          return additions <= removals;
        });
  }

  private static Stream<Operation> withSameValue(List<Operation> listed, Operation operation) {
    return listed.stream().filter(other -> Objects.equals(value(other), value(operation)));
  }

  /** In a queue or stack, only additions have an argument. */
  private static boolean isAddition(Operation operation) {
    return operation.argument() != null;
  }

  /** The value that an operation added or removed; null if unknown. */
  private static @Nullable Object value(Operation operation) {
    Object argument = operation.argument();
    return argument == null && operation.isOk() ? operation.result() : argument;
  }

  /** Whether no listed operation can have read what this operation wrote. */
  private boolean isUnreadByListed(
      Operation operation, List<Operation> listed, long violationIndex) {
    Optional<LocatedAccess> write = locatedAccess(operation);
    if (write.isEmpty()) {
      return false;
    }
    for (Operation reader : listed) {
      if (completedAt(reader) > violationIndex && model.onlyReads(Call.forModel(model, reader))) {
        continue; // a read that returns after the violation constrains nothing
      }
      if (MismatchCalls.isCall(model, reader)) {
        // It may have read any value.
        if (invokedAt(operation) < completedAt(reader)
            && !isReplacedBetween(operation, reader, asRead(write.get()))) {
          return false;
        }
        continue;
      }
      Optional<LocatedAccess> read = locatedAccess(reader);
      if (read.isEmpty() || mayHaveBeenRead(operation, write.get(), reader, read.get())) {
        return false;
      }
    }
    return true;
  }

  /** A read of the value that the write left. */
  private static LocatedAccess asRead(LocatedAccess write) {
    return new LocatedAccess(
        write.location(),
        new Access(/* finds= */ true, write.access().left(), /* leaves= */ false, null));
  }

  private boolean mayHaveBeenRead(
      Operation source, LocatedAccess write, Operation reader, LocatedAccess read) {
    Access access = read.access();
    return write.location().equals(read.location())
        && access.finds()
        && write.access().leaves()
        && Objects.equals(write.access().left(), access.found())
        && invokedAt(source) < completedAt(reader)
        && !isReplacedBetween(source, reader, read);
  }

  private boolean isReplacedBetween(Operation source, Operation reader, LocatedAccess read) {
    return history.stream()
        .filter(between -> between.isOk() && precedes(source, between))
        .filter(between -> precedes(between, reader))
        .flatMap(between -> locatedAccess(between).stream())
        .filter(between -> between.location().equals(read.location()))
        .anyMatch(between -> provesReplacement(between.access(), read.access().found()));
  }

  /** Whether the access shows that the value was replaced: it writes, or reads another value. */
  private static boolean provesReplacement(Access between, @Nullable Object value) {
    return between.leaves() || (between.finds() && !Objects.equals(between.found(), value));
  }

  private Optional<LocatedAccess> locatedAccess(Operation operation) {
    Call call = Call.forModel(model, operation);
    if (!(model instanceof Elements)) {
      return model.access(call).map(access -> new LocatedAccess(WHOLE_OBJECT, access));
    }
    Object element = call.argument();
    if (element == null || call.f().equals("read")) {
      return Optional.empty();
    }
    boolean adds = call.f().equals("add");
    Optional<Boolean> wasPresent = OperationEffects.wasPresent(operation);
    boolean isKnownNoOp = wasPresent.isPresent() && wasPresent.get() == adds;
    boolean writes = !call.f().equals("contains") && !isKnownNoOp;
    boolean readsPresence = wasPresent.isPresent();
    return Optional.of(
        new LocatedAccess(
            element, new Access(readsPresence, wasPresent.orElse(null), writes, /* left= */ adds)));
  }
}
