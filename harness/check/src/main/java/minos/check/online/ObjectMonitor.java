package minos.check.online;

import java.util.Optional;
import java.util.function.LongFunction;
import minos.check.Budget;
import minos.check.search.SearchBudget;
import minos.history.Op;

/** Checks one object while operations on it arrive. */
abstract class ObjectMonitor {
  /** Estimated memory for one event. */
  static final long BYTES_PER_EVENT = 200;

  final MonitorLimits limits;
  Optional<LinearizabilityViolation> violation = Optional.empty();
  Optional<String> uncheckedReason = Optional.empty();
  boolean observesState;
  long checkedEvents;

  ObjectMonitor(MonitorLimits limits) {
    this.limits = limits;
  }

  abstract void accept(Op op);

  /** Checks as many buffered events as possible. */
  abstract void checkPending();

  /** Checks all remaining events, because no more follow. */
  abstract void close();

  /** Whether all events so far were checked. */
  abstract boolean isCaughtUp();

  Optional<LinearizabilityViolation> violation() {
    return violation;
  }

  /** Why the object is no longer checked; empty if it still is. */
  Optional<String> uncheckedReason() {
    return uncheckedReason;
  }

  /** Whether the result of some operation depends on the object's state. */
  boolean observesState() {
    return observesState;
  }

  /** The number of events checked and discarded. */
  long checkedEvents() {
    return checkedEvents;
  }

  /** Whether further events cannot change the result. */
  boolean isFinished() {
    return violation.isPresent() || uncheckedReason.isPresent();
  }

  /** Formats the message that checking stopped at the given index. */
  static String notCheckedMessage(long index, String why) {
    return "Not checked from index %d on: %s. Run minos check on the recorded history."
        .formatted(index, why);
  }

  /**
   * Limits for the online check of one object.
   *
   * @param budgetFactory creates a budget that allows the given number of search configurations
   * @param memoryBytes the retained events may use this much memory, and a search as much again
   * @param batchEventsMin how many new events must arrive before a specialized algorithm (one for a
   *     single kind of object) runs again; {@link ObjectMonitor#checkPending} does not wait
   */
  record MonitorLimits(LongFunction<Budget> budgetFactory, long memoryBytes, int batchEventsMin) {
    SearchBudget searchBudget(long configurations) {
      Budget budget = budgetFactory.apply(configurations);
      return new SearchBudget(budget.time().toNanos(), budget, memoryBytes);
    }
  }
}
