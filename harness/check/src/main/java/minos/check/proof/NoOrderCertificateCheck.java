package minos.check.proof;

import static minos.check.proof.RealTimeOrder.began;
import static minos.check.proof.RealTimeOrder.ended;
import static minos.check.proof.RealTimeOrder.precedes;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.history.Operation;
import minos.model.Access;
import minos.model.Call;
import minos.model.Elements;
import minos.model.FifoQueue;
import minos.model.Model;
import minos.model.PriorityQueue;
import minos.model.Stack;
import org.jspecify.annotations.Nullable;

/**
 * Checks a certificate that lists operations without a legal order: tries all orders of them, and
 * makes sure that no other operation can explain their results.
 *
 * <p>An operation outside can be left out if it only reads; if it is about other values, in sets,
 * queues and stacks; and, in an object of one value, if none of the operations inside can have
 * found what it left: it began too late, or a third operation replaced its value in time.
 */
record NoOrderCertificateCheck(Model<?> model, List<Operation> history) {
  private static final int CONFIGURATIONS_MAX = 200_000;

  /** What a call finds and leaves at one place of the object. */
  private record Touch(Object place, Access access) {}

  Optional<String> check(Certificate.NoOrder it) {
    long until = ended(it.refused());
    if (until == RealTimeOrder.NEVER || !it.operations().contains(it.refused())) {
      return Optional.of("The operation that no order explains may have had no effect.");
    }
    Set<Operation> inside = Set.copyOf(it.operations());
    Optional<Operation> needed =
        history.stream()
            .filter(operation -> !operation.isFailed() && began(operation) < until)
            .filter(operation -> !inside.contains(operation))
            .filter(operation -> !canBeLeftOut(operation, it.operations(), until))
            .findFirst();
    if (needed.isPresent()) {
      return Optional.of(
          "The %s at index %d may explain the listed operations."
              .formatted(needed.get().f(), began(needed.get())));
    }
    return ExhaustiveOrderSearch.of(model, it.operations(), until, CONFIGURATIONS_MAX)
        .explained()
        .map(explained ->
            explained
                ? Optional.of("The listed operations have a legal order.")
                : CertificateCheck.CONFIRMED)
        .orElse(Optional.of("The listed operations have too many orders to try them all again."));
  }

  private boolean canBeLeftOut(Operation operation, List<Operation> inside, long until) {
    if (model.onlyReads(Call.forModel(model, operation))) {
      return true;
    }
    if (model instanceof Elements || model.access(Call.forModel(model, operation)).isPresent()) {
      return isNoSource(operation, inside, until);
    }
    return switch (model) {
      case FifoQueue queue -> isOfOtherValues(operation, inside, until);
      case PriorityQueue queue -> isOfOtherValues(operation, inside, until);
      case Stack stack -> isOfOtherValues(operation, inside, until);
      default -> false;
    };
  }

  /** Whether the operation only concerns values that the listed operations do not use. */
  private static boolean isOfOtherValues(Operation operation, List<Operation> inside, long until) {
    boolean takes = operation.invocation().value() == null;
    if (takes && ended(operation) > until && areAllTaken(inside, until)) {
      return true;
    }
    Object value = value(operation);
    return value != null
        && inside.stream()
            .filter(other -> ended(other) <= until || other.isUnknown())
            .noneMatch(other -> Objects.equals(value(other), value));
  }

  /** Whether the listed operations removed every value that they added, up to an event. */
  private static boolean areAllTaken(List<Operation> inside, long until) {
    return inside.stream()
        .filter(put -> put.invocation().value() != null)
        .allMatch(put -> count(inside, put, true, until) <= count(inside, put, false, until));
  }

  private static long count(List<Operation> inside, Operation like, boolean put, long until) {
    return inside.stream()
        .filter(operation -> (operation.invocation().value() != null) == put)
        .filter(operation -> put || ended(operation) <= until)
        .filter(operation -> Objects.equals(value(operation), value(like)))
        .count();
  }

  /** The value that an operation put in or took; null if none is known. */
  private static @Nullable Object value(Operation operation) {
    Object argument = operation.invocation().value();
    return argument == null && operation.isOk() ? operation.result() : argument;
  }

  private boolean isNoSource(Operation operation, List<Operation> inside, long until) {
    Optional<Touch> touch = touch(operation);
    return touch.isPresent()
        && inside.stream()
            .filter(
                finder -> ended(finder) <= until || !model.onlyReads(Call.forModel(model, finder)))
            .allMatch(finder ->
                touch(finder)
                    .map(found -> !mayBeSource(operation, touch.get(), finder, found))
                    .orElse(false));
  }

  private boolean mayBeSource(Operation source, Touch left, Operation finder, Touch found) {
    Access access = found.access();
    return left.place().equals(found.place())
        && access.finds()
        && left.access().leaves()
        && Objects.equals(left.access().left(), access.found())
        && began(source) < ended(finder)
        && history.stream()
            .filter(between -> precedes(source, between))
            .filter(between -> precedes(between, finder))
            .flatMap(between -> touch(between).stream())
            .filter(between -> between.place().equals(found.place()))
            .noneMatch(between -> isAnother(between.access(), access.found()));
  }

  private static boolean isAnother(Access between, @Nullable Object value) {
    return between.leaves() || (between.finds() && !Objects.equals(between.found(), value));
  }

  private Optional<Touch> touch(Operation operation) {
    Call call = Call.forModel(model, operation);
    if (!(model instanceof Elements)) {
      return model.access(call).map(access -> new Touch("", access));
    }
    Object element = call.argument();
    if (element == null || call.f().equals("read")) {
      return Optional.empty();
    }
    boolean adds = call.f().equals("add");
    Optional<Boolean> found = OperationEffects.wasThere(operation);
    boolean changes =
        !call.f().equals("contains") && found.map(there -> adds != there).orElse(true);
    return Optional.of(
        new Touch(element, new Access(found.isPresent(), found.orElse(null), changes, adds)));
  }
}
