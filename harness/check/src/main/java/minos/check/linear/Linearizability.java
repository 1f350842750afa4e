package minos.check.linear;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.calls.CallsByObject;
import minos.check.proof.Witness;
import minos.check.search.SearchBudget;
import minos.history.Columns;
import minos.model.Model;

/**
 * Checks linearizability against a model: every operation must take effect atomically between its
 * invocation and its completion (Herlihy and Wing 1990).
 *
 * <p>Objects are checked separately, since a history is linearizable if and only if each object's
 * subhistory is. Failed operations are ignored, except as {@link MismatchReadings} says. An
 * operation of unknown outcome may take effect at any time after its invocation, or never. Events
 * are ordered by index.
 */
public final class Linearizability implements Checker {
  static final String NAME = "linearizable";

  private final Model<?> model;

  /** The name of the verdict; an object's verdict appends its key. */
  private final String name;

  private final Set<Option> options;
  private final int threads;

  private enum Option {
    ACCEPTS_UNREAD,
    ONLY_SEARCH,
    BRIEF
  }

  public Linearizability(Model<?> model) {
    this(model, NAME, Set.of(), /* threads= */ 1);
  }

  private Linearizability(Model<?> model, String name, Set<Option> options, int threads) {
    this.model = model;
    this.name = name;
    this.options = options;
    this.threads = threads;
  }

  /**
   * Creates a checker for histories recorded outside Minos. Unread objects count as valid instead
   * of unknown. An empty history is still unknown.
   */
  public static Linearizability ofRecorded(Model<?> model) {
    return new Linearizability(model).acceptingUnread();
  }

  /**
   * A copy that treats unread objects as valid, for runs with too many objects to read them all.
   */
  public Linearizability acceptingUnread() {
    return with(Option.ACCEPTS_UNREAD);
  }

  /** Whether an object is valid even if no operation observed its state. */
  public boolean acceptsUnread() {
    return options.contains(Option.ACCEPTS_UNREAD);
  }

  /** A copy that skips the specialized algorithms, as a cross-check. */
  public Linearizability onlySearching() {
    return with(Option.ONLY_SEARCH);
  }

  boolean onlySearches() {
    return options.contains(Option.ONLY_SEARCH);
  }

  @Override
  public Linearizability brief() {
    return with(Option.BRIEF);
  }

  boolean isBrief() {
    return options.contains(Option.BRIEF);
  }

  private Linearizability with(Option option) {
    Set<Option> more = EnumSet.of(option);
    more.addAll(options);
    return new Linearizability(model, name, more, threads);
  }

  /** A copy that checks several objects at the same time; the result is the same. */
  public Linearizability onThreads(int threadCount) {
    return new Linearizability(model, name, options, threadCount);
  }

  /** A copy whose verdicts have another name, for a checker that is built on this one. */
  public Linearizability named(String name) {
    return new Linearizability(model, name, options, threads);
  }

  /** A copy for another model. */
  public Linearizability of(Model<?> otherModel) {
    return new Linearizability(otherModel, name, options, threads);
  }

  public Model<?> model() {
    return model;
  }

  @Override
  public String name() {
    return name;
  }

  /** Checks each object separately, and returns one result for each. */
  @Override
  public Verdict check(Columns columns, Budget budget) {
    boolean hasOnlyNemesisEvents = columns.keys() == 0 && !columns.isEmpty();
    if (hasOnlyNemesisEvents && acceptsUnread()) {
      return Verdict.valid(name());
    }
    CallsByObject callsByObject = new CallsByObject(model, columns);
    ObjectCheckScheduler scheduler = new ObjectCheckScheduler(callsByObject, budget, threads, this);
    Verdict verdict = Verdict.of(name(), scheduler.check());
    // A user's model may still be stuck in a step; asking it whether it failed would block.
    return scheduler.isModelStillBusy() && verdict.validity() == Validity.UNKNOWN
        ? verdict
        : Verdicts.unknownIfModelFailed(model, verdict);
  }

  /**
   * Finds and verifies a linearization of one object; empty if time or memory ran out.
   *
   * @param object the object's number in the columns
   */
  public Optional<Witness> witness(Columns columns, int object, Budget budget) {
    SearchBudget searchBudget =
        new SearchBudget(budget.time().toNanos(), budget, budget.limits().memoryBytes());
    return new WitnessSearch(
            new CallsByObject(model, columns), object, searchBudget, onlySearches())
        .findAndVerify();
  }
}
