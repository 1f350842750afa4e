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
  private final TreeMap<Long, Op> invocations = new TreeMap<>();

  /** The invocation indices of each value's writers, if the model reports written values. */
  private final Map<Optional<Object>, TreeSet<Long>> byWrittenValue = new HashMap<>();

  /** For how many operations the model does not report the values read and written. */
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
    invocations.put(invocation.index(), invocation);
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
    Op invocation = invocations.remove(index);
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

  private static Optional<Object> writtenValue(Access access) {
    return Optional.ofNullable(access.left());
  }

  /** The indices of all invocations. */
  Set<Long> indices() {
    return invocations.keySet();
  }

  /**
   * The operations whose writes the given calls may have read. Returns all operations if the model
   * does not report accessed values.
   *
   * @param required indices of operations to always include
   */
  Collection<Op> relevantTo(List<Call> calls, Set<Long> required) {
    if (invocations.isEmpty()) {
      return List.of();
    }
    List<Call> all = new ArrayList<>(calls);
    required.forEach(index -> all.add(toCall(invocationAt(index))));
    if (countWithoutAccess > 0 || all.stream().anyMatch(call -> model.access(call).isEmpty())) {
      return invocations.values();
    }
    // A needed writer may itself expect a value, as a compare-and-set does, so follow the chain.
    Deque<Optional<Object>> pendingValues = new ArrayDeque<>();
    all.forEach(call -> addExpectedValue(call, pendingValues));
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

  private void addExpectedValue(Call call, Deque<Optional<Object>> pendingValues) {
    model
        .access(call)
        .filter(Access::finds)
        .ifPresent(access -> pendingValues.add(Optional.ofNullable(access.found())));
  }

  private Op invocationAt(long index) {
    Op invocation = invocations.get(index);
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
