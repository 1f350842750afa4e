package minos.check.online;

import java.util.Optional;
import minos.history.Op;

/**
 * Replaces the monitor of an object that was valid so far but not used for long, to save memory. It
 * cannot be checked any more if further operations arrive.
 */
final class EvictedObjectMonitor implements ObjectMonitor {
  private final boolean observed;
  private final long judged;
  private Optional<String> unjudged = Optional.empty();

  EvictedObjectMonitor(ObjectMonitor object) {
    observed = object.observes();
    judged = object.judged();
  }

  @Override
  public void take(Op op) {
    unjudged =
        unjudged.or(() ->
            Optional.of(
                ("Not checked from index %d on: the object had not been used for long, so its "
                        + "state was removed from memory. Run minos check on the recorded "
                        + "history.")
                    .formatted(op.index())));
  }

  @Override
  public void look() {}

  @Override
  public void close() {}

  @Override
  public boolean isIdle() {
    return true;
  }

  @Override
  public Optional<LinearizabilityViolation> violation() {
    return Optional.empty();
  }

  @Override
  public Optional<String> unjudged() {
    return unjudged;
  }

  @Override
  public boolean observes() {
    return observed;
  }

  @Override
  public long judged() {
    return judged;
  }
}
