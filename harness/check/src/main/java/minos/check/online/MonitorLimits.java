package minos.check.online;

import java.util.function.LongFunction;
import minos.check.Budget;
import minos.check.search.SearchBudget;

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
