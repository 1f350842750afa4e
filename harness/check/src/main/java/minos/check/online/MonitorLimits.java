package minos.check.online;

import java.util.function.LongFunction;
import minos.check.Budget;
import minos.check.search.SearchBudget;

/**
 * The limits of the online check of one object.
 *
 * @param budgetFactory the budget for a number of configurations
 * @param memoryBytes the memory for kept events, and for a search
 * @param eventsMin a specialized algorithm waits for this many events, or for {@link
 *     ObjectMonitor#checkPending}
 */
record MonitorLimits(LongFunction<Budget> budgetFactory, long memoryBytes, int eventsMin) {
  SearchBudget searchBudget(long configurations) {
    Budget budget = budgetFactory.apply(configurations);
    return new SearchBudget(budget.time().toNanos(), budget, memoryBytes);
  }
}
