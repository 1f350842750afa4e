package minos.check.online;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import minos.history.Op;
import minos.model.Access;
import minos.model.Call;
import minos.model.Model;

/**
 * An object's operations of unknown outcome, which may still take effect. They accumulate, so the
 * check of each segment of the history takes only the relevant ones.
 */
final class UnresolvedOperations {
  private final Model<?> model;
  private final TreeMap<Long, Op> invocationsByIndex = new TreeMap<>();

  /** The invocation indices of each value's writers, if the model reports written values. */
  private final Map<Optional<Object>, TreeSet<Long>> byWrittenValue = new HashMap<>();

  /** The number of operations without an {@link Access} (the values expected and written). */
  private int countWithoutAccess;

  UnresolvedOperations(Model<?> model) {
    this.model = model;
  }

  /** Adds an operation; ignores reads, since they have no effect. */
  void add(Op invocation) {
    Call call = toCall(invocation);
    if (model.onlyReads(call)) {
      return;
    }
    invocationsByIndex.put(invocation.index(), invocation);
    Optional<Access> access = model.access(call);
    if (access.isPresent()) {
      byWrittenValue
          .computeIfAbsent(writtenValue(access.get()), any -> new TreeSet<>())
          .add(invocation.index());
    } else {
      countWithoutAccess++;
    }
  }

  void remove(long index) {
    Op invocation = invocationsByIndex.remove(index);
    if (invocation == null) {
      return;
    }
    Optional<Access> access = model.access(toCall(invocation));
    if (access.isEmpty()) {
      countWithoutAccess--;
      return;
    }
    Optional<Object> writtenValue = writtenValue(access.get());
    TreeSet<Long> writers = byWrittenValue.getOrDefault(writtenValue, new TreeSet<>());
    writers.remove(index);
    if (writers.isEmpty()) {
      byWrittenValue.remove(writtenValue);
    }
  }

  /** The value that the call leaves in the register; empty stands for nil. */
  private static Optional<Object> writtenValue(Access access) {
    return Optional.ofNullable(access.left());
  }

  /** The indices of all invocations. */
  Set<Long> indices() {
    return invocationsByIndex.keySet();
  }

  /**
   * The operations whose writes the given calls may have read. Returns all operations if the model
   * does not report accessed values.
   *
   * @param required indices of operations to always include
   */
  Collection<Op> relevantTo(List<Call> calls, Set<Long> required) {
    if (invocationsByIndex.isEmpty()) {
      return List.of();
    }
    List<Call> callsWithRequired = new ArrayList<>(calls);
    required.forEach(index -> callsWithRequired.add(toCall(invocationAt(index))));
    if (countWithoutAccess > 0
        || callsWithRequired.stream().anyMatch(call -> model.access(call).isEmpty())) {
      return invocationsByIndex.values();
    }
    // A needed writer may itself expect a value, as a compare-and-set does, so follow the chain.
    Deque<Optional<Object>> pendingValues = new ArrayDeque<>();
    callsWithRequired.forEach(call -> addExpectedValue(call, pendingValues));
    TreeSet<Long> needed = new TreeSet<>(required);
    Set<Optional<Object>> visited = new HashSet<>();
    while (!pendingValues.isEmpty()) {
      Optional<Object> value = pendingValues.remove();
      if (visited.add(value)) {
        for (long index : byWrittenValue.getOrDefault(value, new TreeSet<>())) {
          needed.add(index);
          addExpectedValue(toCall(invocationAt(index)), pendingValues);
        }
      }
    }
    return needed.stream().map(this::invocationAt).toList();
  }

  /** Adds the value that the call must find in the register, as a read or cas must. */
  private void addExpectedValue(Call call, Deque<Optional<Object>> pendingValues) {
    model
        .access(call)
        .filter(Access::finds)
        .ifPresent(access -> pendingValues.add(Optional.ofNullable(access.found())));
  }

  private Op invocationAt(long index) {
    Op invocation = invocationsByIndex.get(index);
    if (invocation == null) {
      throw new IllegalStateException("no operation of unknown outcome began at " + index);
    }
    return invocation;
  }

  private Call toCall(Op invocation) {
    return new Call(invocation.f(), invocation.value(), /* known= */ false, /* result= */ null)
        .forModel(model, invocation);
  }
}
