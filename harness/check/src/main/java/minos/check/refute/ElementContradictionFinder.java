package minos.check.refute;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.history.Operation;
import minos.model.Elements;

/**
 * Looks for common contradictions in sets, queues and stacks, such as a lost element, around the
 * refused (non-linearizable) call.
 */
final class ElementContradictionFinder {
  private static final Set<String> ADD_NAMES = Set.of("add", "push", "enqueue");

  private final Calls calls;
  private final int refusedCall;
  private final Operation refused;
  private final boolean isSet;

  ElementContradictionFinder(RefutationFinder refutation) {
    calls = refutation.calls();
    refusedCall = refutation.violation().call();
    refused = calls.operation(refusedCall);
    isSet = refutation.model() instanceof Elements;
  }

  /** Returns a proof of the violation; empty if no common pattern matches. */
  Optional<Certificate> findCertificate() {
    return unwrittenValue().or(this::removedTooOften).or(this::lostElement);
  }

  private Optional<Certificate> unwrittenValue() {
    for (Object element : observedElements()) {
      int[] adds = addsOf(element).filter(add -> add != refusedCall).toArray();
      boolean wasNotYetAdded =
          IntStream.of(adds).allMatch(add -> calls.invoked()[add] > calls.returned()[refusedCall]);
      if (wasNotYetAdded) {
        return Optional.of(
            new Certificate.UnwrittenValue(refused, element, /* writes= */ List.of()));
      }
    }
    return Optional.empty();
  }

  private Optional<Certificate> removedTooOften() {
    Object element = refused.result();
    if (isSet || element == null || ADD_NAMES.contains(refused.f())) {
      return Optional.empty();
    }
    List<Operation> removals = new ArrayList<>();
    calls
        .where(call -> call != refusedCall && calls.returnsBefore(call, refusedCall))
        .mapToObj(calls::operation)
        .filter(
            operation -> !ADD_NAMES.contains(operation.f()) && element.equals(operation.result()))
        .forEach(removals::add);
    removals.add(refused);
    List<Operation> adds =
        addsOf(element)
            .filter(add -> calls.mayPrecede(add, refusedCall))
            .mapToObj(calls::operation)
            .toList();
    return removals.size() > adds.size()
        ? Optional.of(new Certificate.RemovedTooOften(element, adds, removals))
        : Optional.empty();
  }

  /**
   * Looks for an element that is missing although it was added earlier and cannot have been removed
   * since.
   */
  private Optional<Certificate> lostElement() {
    if (!isSet) {
      return Optional.empty();
    }
    return calls
        .where(add -> calls.precedes(add, refusedCall))
        .filter(add -> calls.operation(add).f().equals("add"))
        .filter(add -> observedAbsent(argumentOrEmpty(add)) && !mayBeRemovedAfter(add))
        .mapToObj(add -> (Certificate) new Certificate.Lost(calls.operation(add), refused))
        .reduce((earlier, later) -> later);
  }

  private boolean mayBeRemovedAfter(int add) {
    return calls
        .where(call -> call != refusedCall && calls.mayPrecede(call, refusedCall))
        .filter(call -> !calls.precedes(call, add) && calls.operation(call).f().equals("remove"))
        .anyMatch(call -> argumentOrEmpty(add).equals(argumentOrEmpty(call)));
  }

  /** The elements that the refused operation found. */
  private List<?> observedElements() {
    Object result = refused.result();
    if (!isSet) {
      return result == null || ADD_NAMES.contains(refused.f()) ? List.of() : List.of(result);
    }
    if (refused.f().equals("read")) {
      return result instanceof List<?> elements ? elements : List.of();
    }
    return wasPresent().orElse(false) ? List.of(argumentOrEmpty(refusedCall)) : List.of();
  }

  private boolean observedAbsent(Object element) {
    return refused.f().equals("read")
        ? refused.result() instanceof List<?> elements && !elements.contains(element)
        : argumentOrEmpty(refusedCall).equals(element) && wasPresent().equals(Optional.of(false));
  }

  /**
   * Whether the set contained the refused call's element; empty if the result does not show that.
   */
  private Optional<Boolean> wasPresent() {
    Optional<Boolean> returnedFlag =
        Elements.truth(refused.f(), argumentOrEmpty(refusedCall), refused.result());
    // An add returns true if the element was absent; remove and contains, if it was present.
    return returnedFlag.map(flag -> refused.f().equals("add") ? !flag : flag);
  }

  private IntStream addsOf(Object element) {
    return calls.where(call -> isAddOf(calls.operation(call), element));
  }

  private static boolean isAddOf(Operation operation, Object element) {
    return ADD_NAMES.contains(operation.f()) && element.equals(operation.argument());
  }

  private Object argumentOrEmpty(int call) {
    Object argument = calls.operation(call).argument();
    return argument == null ? "" : argument;
  }
}
