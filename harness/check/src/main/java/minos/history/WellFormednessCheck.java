package minos.history;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the rules that every history must follow: indices increase, times do not decrease, and
 * each completion matches its invocation. A process has at most one open operation, and none after
 * an info.
 */
public final class WellFormednessCheck {
  private final Map<Integer, Op> openInvocations = new HashMap<>();
  private final Set<Integer> crashedProcesses = new HashSet<>();
  private @Nullable Op previousOp;

  /** Returns an error message for the next op; empty if the op is well-formed. */
  public Optional<String> checkNext(Op op) {
    Optional<String> error = checkOrder(op);
    if (error.isEmpty() && !op.isByNemesis()) {
      error = op.type() == Op.Type.INVOKE ? checkInvocation(op) : checkCompletion(op);
    }
    previousOp = op;
    return error;
  }

  private Optional<String> checkOrder(Op op) {
    if (previousOp == null) {
      return Optional.empty();
    }
    if (op.index() <= previousOp.index()) {
      return Optional.of(
          "index "
              + op.index()
              + " follows index "
              + previousOp.index()
              + "; indices must increase");
    }
    if (op.time() < previousOp.time()) {
      return Optional.of(
          "time " + op.time() + " follows time " + previousOp.time() + "; times must not decrease");
    }
    return Optional.empty();
  }

  private Optional<String> checkInvocation(Op op) {
    if (crashedProcesses.contains(op.process())) {
      return Optional.of(
          "process %d invokes %s after its info; use a new process number"
              .formatted(op.process(), op.f()));
    }
    Op stillOpen = openInvocations.put(op.process(), op);
    return stillOpen == null
        ? Optional.empty()
        : Optional.of(
            "process %d invokes %s before its %s (index %d) has completed; record the completion first"
                .formatted(op.process(), op.f(), stillOpen.f(), stillOpen.index()));
  }

  private Optional<String> checkCompletion(Op op) {
    Op invocation = openInvocations.remove(op.process());
    if (invocation == null) {
      return Optional.of(
          "process %d completes %s without invoking it; record the invocation first"
              .formatted(op.process(), op.f()));
    }
    if (!invocation.f().equals(op.f())) {
      return Optional.of(
          "process %d completes %s, but invoked %s (index %d)"
              .formatted(op.process(), op.f(), invocation.f(), invocation.index()));
    }
    if (!Objects.equals(invocation.key(), op.key())) {
      return Optional.of(
          "process %d completes %s of key %s, but invoked it with key %s (index %d)"
              .formatted(op.process(), op.f(), op.key(), invocation.key(), invocation.index()));
    }
    if (op.type() == Op.Type.INFO) {
      crashedProcesses.add(op.process());
    }
    return Optional.empty();
  }
}
