package minos.cli.check;

import java.util.Optional;
import java.util.Set;
import minos.check.Verdict;
import minos.check.online.LinearizabilityMonitor;
import minos.check.online.LinearizabilityViolation;
import minos.history.Op;
import minos.model.KeyValue;
import minos.model.Model;

/**
 * Checks operations as they arrive, with the same result as a check of the whole history.
 *
 * <p>Keys may start as nil or as the empty string (see {@link
 * minos.recorded.infer.ModelInference#startsWithEmptyString}). So a key-value stream is checked
 * under both assumptions until the history settles the question.
 */
final class StreamChecker {
  private static final Set<String> READS = Set.of("get", "read");

  private final LinearizabilityMonitor mainMonitor;
  private Optional<LinearizabilityMonitor> emptyStringMonitor;
  private boolean hasReadEmptyString;

  StreamChecker(Model<?> model, long memoryBytes) {
    mainMonitor = LinearizabilityMonitor.ofRecorded(model, memoryBytes);
    emptyStringMonitor =
        model instanceof KeyValue keyValue && keyValue.initial().isEmpty()
            ? Optional.of(LinearizabilityMonitor.ofRecorded(keyValue.startingWith(""), memoryBytes))
            : Optional.empty();
  }

  /** Adds an operation; returns the first violation once it is certain. */
  Optional<LinearizabilityViolation> add(Op op) {
    var unused = mainMonitor.accept(op); // violation() below also covers earlier operations
    if (emptyStringMonitor.isPresent()) {
      unused = emptyStringMonitor.get().accept(op);
      updateInitialValueAssumption(op);
    }
    Optional<LinearizabilityViolation> violation = mainMonitor.violation();
    // While both assumptions are possible, a violation must occur under both.
    boolean needsConfirmation = violation.isPresent() && emptyStringMonitor.isPresent();
    return needsConfirmation ? emptyStringMonitor.get().violation() : violation;
  }

  /** Drops the assumption that keys start as the empty string once an operation rules it out. */
  private void updateInitialValueAssumption(Op op) {
    boolean isRead = READS.contains(op.f());
    boolean isOk = op.type() == Op.Type.OK;
    boolean readsNil = isRead && isOk && op.value() == null;
    boolean writesEmptyString = !isRead && "".equals(op.value());
    if (readsNil || writesEmptyString) {
      emptyStringMonitor = Optional.empty();
    }
    hasReadEmptyString |= isRead && isOk && "".equals(op.value());
  }

  int objectCount() {
    return mainMonitor.progress().objects();
  }

  /** Ends the stream and returns the verdict. */
  Verdict finish() {
    if (hasReadEmptyString && emptyStringMonitor.isPresent()) {
      return emptyStringMonitor.get().close();
    }
    return mainMonitor.close();
  }
}
