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
 * Checks operations as they arrive, with the same result as a check of the whole history. Only the
 * whole history shows whether keys initially hold the empty text (see {@link
 * minos.recorded.infer.ModelInference#beginsWithEmptyText}), so a stream of key-values is checked
 * both ways until it shows.
 */
final class StreamChecker {
  private static final Set<String> READS = Set.of("get", "read");

  private final LinearizabilityMonitor asAsked;
  private Optional<LinearizabilityMonitor> asEmptyTexts;
  private boolean foundEmptyText;

  StreamChecker(Model<?> model, long memoryBytes) {
    asAsked = LinearizabilityMonitor.ofRecorded(model, memoryBytes);
    asEmptyTexts =
        model instanceof KeyValue keyValue && keyValue.initial().isEmpty()
            ? Optional.of(LinearizabilityMonitor.ofRecorded(keyValue.startingWith(""), memoryBytes))
            : Optional.empty();
  }

  /** Adds an operation; returns the first violation once it is certain. */
  Optional<LinearizabilityViolation> add(Op op) {
    var unused = asAsked.take(op);
    if (asEmptyTexts.isPresent()) {
      unused = asEmptyTexts.get().take(op);
      watchForEmptyText(op);
    }
    Optional<LinearizabilityViolation> found = asAsked.violation();
    return asEmptyTexts.isEmpty() ? found : found.flatMap(is -> asEmptyTexts.get().violation());
  }

  private void watchForEmptyText(Op op) {
    boolean reads = READS.contains(op.f());
    boolean isResult = op.type() == Op.Type.OK;
    if (reads ? isResult && op.value() == null : "".equals(op.value())) {
      asEmptyTexts = Optional.empty();
    }
    foundEmptyText |= reads && isResult && "".equals(op.value());
  }

  int objects() {
    return asAsked.progress().objects();
  }

  /** Ends the stream and returns the verdict. */
  Verdict close() {
    return asEmptyTexts.filter(is -> foundEmptyText).orElse(asAsked).close();
  }
}
