package minos.check.online;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import minos.check.calls.CountedMismatches;
import minos.check.online.HistorySegment.SegmentBoundaryState;
import minos.check.online.HistorySegment.SegmentResult;
import minos.check.online.ObjectMonitor.MonitorLimits;
import minos.check.search.SearchBudget;
import minos.history.Mismatch;
import minos.history.Op;
import minos.model.Call;
import minos.model.MismatchCalls;
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * Checks one object while operations arrive, by cutting its history into segments.
 *
 * <p>Cuts are made where no operation is open. If a segment grows too long, it is cut before the
 * oldest open operation. Each segment is checked from all possible start states and then discarded.
 * The next segment needs only the end states and the indeterminate operations that may still take
 * effect.
 *
 * <p>Finding all end states is harder than finding one linearization. A segment that exceeds its
 * budget is <em>postponed</em>: kept, and retried once it is much longer. The last segment needs
 * only one linearization.
 */
final class SegmentedObjectMonitor<S> extends ObjectMonitor {
  /** Shorter segments are not worth the overhead. */
  private static final int EVENTS_MIN = 48;

  /** Longer segments are cut even if operations are open. */
  private static final int EVENTS_MAX = 1024;

  /** Each event adds this many configurations (search states) to {@link #searchCredit}. */
  private static final long CONFIGURATIONS_PER_EVENT = 200;

  /**
   * The smaller credit per event after a segment exceeded its budget, since the next segments may
   * be hard too.
   */
  private static final long CONFIGURATIONS_PER_EVENT_IF_HARD = 25;

  private static final long SEARCH_CREDIT_MAX = 800_000;
  private static final long SEARCH_CREDIT_INITIAL = SEARCH_CREDIT_MAX / 4;

  private final Model<S> model;
  private final UnresolvedOperations indeterminate;
  private final CountedMismatches counted;
  private final SpentWrites spentWrites = new SpentWrites();
  private final List<SegmentBoundaryState<S>> startStates = new ArrayList<>();

  /** Invocations of the successful operations that span the last cut. */
  private final List<Op> openAtCut = new ArrayList<>();

  /** The invocations and completions since the last cut. */
  private List<Op> events = new ArrayList<>();

  /** How many configurations the searches may still try; unused credit carries over. */
  private long searchCredit = SEARCH_CREDIT_INITIAL;

  private int openCount;
  private int forcedCutAtSize = EVENTS_MAX;

  /** The number of events at the last provisional {@link #checkAsLastSegment}. */
  private int sizeAtProvisionalCheck;

  /** The event count at which to retry an over-budget segment; 0 if none is waiting. */
  private int retryAtSize;

  /** Whether the last retry ran out of budget before finding even one linearization. */
  private boolean wasRetryTooHard;

  SegmentedObjectMonitor(Model<S> model, MonitorLimits limits) {
    super(limits);
    this.model = model;
    indeterminate = new UnresolvedOperations(model);
    counted = CountedMismatches.NONE;

    startStates.add(SegmentBoundaryState.quiescent(model.initial()));
  }

  /** Creates a copy that takes later refusals of a cas as reads, if they may mean that. */
  SegmentedObjectMonitor(SegmentedObjectMonitor<S> original) {
    super(original.limits);
    model = original.model;
    indeterminate = original.indeterminate.copy();
    counted = CountedMismatches.POSSIBLE;

    startStates.addAll(original.startStates);
    openAtCut.addAll(original.openAtCut);
    events.addAll(original.events);
    openCount = original.openCount;
  }

  @Override
  void accept(Op op) {
    if (isFinished()) {
      return;
    }
    events.add(op);
    openCount += op.type() == Op.Type.INVOKE ? 1 : -1;
    if (postponedBytes() > limits.memoryBytes()) {
      giveUp();
      return;
    }
    if (!isCheckDue()) {
      return;
    }
    if (openCount == 0 && events.size() >= EVENTS_MIN) {
      checkAndCut(events.size());
    } else if (events.size() >= forcedCutAtSize) {
      checkCompletedPrefix();
    }
  }

  @Override
  void checkPending() {
    if (isFinished() || events.isEmpty() || !isCheckDue()) {
      return;
    }
    if (openCount == 0) {
      checkAndCut(events.size());
      return;
    }
    checkCompletedPrefix();
    // Check the remaining events provisionally, without cutting, to report a violation sooner.
    boolean hasNewEvents = events.size() > sizeAtProvisionalCheck;
    if (!isFinished() && hasNewEvents && events.size() < EVENTS_MAX) {
      sizeAtProvisionalCheck = events.size();
      finishIfViolatedOrNotChecked(checkAsLastSegment());
    }
  }

  @Override
  void close() {
    if (!isFinished() && !events.isEmpty()) {
      if (!wasRetryTooHard) {
        searchCredit = Math.max(searchCredit, SEARCH_CREDIT_INITIAL);
      }
      SegmentResult<S> outcome = checkAsLastSegment();
      finishIfViolatedOrNotChecked(outcome);
      if (outcome instanceof SegmentResult.Passed<S> passed) {
        observesState |= passed.observesState();
        checkedEvents += events.size();
      } else if (outcome instanceof SegmentResult.TooHard<S>(String why)) {
        uncheckedReason = Optional.of(why);
      }
      events = List.of();
    }
  }

  /** All events so far, if none has been discarded yet. */
  Optional<List<Op>> eventsIfNoneDiscarded() {
    return checkedEvents == 0 && !isFinished() ? Optional.of(events) : Optional.empty();
  }

  @Override
  boolean isCaughtUp() {
    return isFinished() || events.isEmpty();
  }

  /**
   * Checks the events before the first still-open operation. A segment that ends where no operation
   * is open is easier to check, so it cuts at the last such point instead, if that covers at least
   * half of those events.
   */
  private void checkCompletedPrefix() {
    Map<Integer, Integer> openByProcess = new LinkedHashMap<>();
    Set<Integer> processesOpenAtCut = new HashSet<>(openAtCut.stream().map(Op::process).toList());
    int lastQuiescentIndex = 0;
    for (int at = 0; at < events.size(); at++) {
      Op op = events.get(at);
      if (op.type() == Op.Type.INVOKE) {
        if (openByProcess.isEmpty() && processesOpenAtCut.isEmpty()) {
          lastQuiescentIndex = at;
        }
        openByProcess.put(op.process(), at);
      } else if (openByProcess.containsKey(op.process())) {
        openByProcess.remove(op.process());
      } else {
        processesOpenAtCut.remove(op.process());
      }
    }
    int firstOpenIndex =
        openByProcess.isEmpty() ? events.size() : openByProcess.values().iterator().next();
    boolean quiescentCutCoversHalf = 2 * lastQuiescentIndex >= firstOpenIndex;
    int length = quiescentCutCoversHalf ? lastQuiescentIndex : firstOpenIndex;
    if (length > 0) {
      checkAndCut(length);
      sizeAtProvisionalCheck = 0;
    }
    forcedCutAtSize = Math.max(EVENTS_MAX, 2 * events.size());
  }

  private void checkAndCut(int length) {
    // A retry first looks for one linearization, and only then for all end states.
    SegmentResult<S> outcome = isPostponed() ? checkAsLastSegment() : checkSegment(length);
    wasRetryTooHard = isPostponed() && outcome instanceof SegmentResult.TooHard;
    if (isPostponed() && outcome instanceof SegmentResult.Passed) {
      outcome = checkSegment(length);
    }
    finishIfViolatedOrNotChecked(outcome);
    switch (outcome) {
      case SegmentResult.Passed<S> passed -> {
        observesState |= passed.observesState();
        List<Call> calls = counted == CountedMismatches.NONE ? List.of() : callsBefore(length);
        cut(length);
        spentWrites.add(calls, passed);
        passed.applied().forEach(indeterminate::remove);
        startStates.clear();
        startStates.addAll(passed.endStates());
        retryAtSize = 0;
      }
      case SegmentResult.TooHard<S> hard -> {
        int backoffFactor = wasRetryTooHard ? 4 : 2;
        retryAtSize = backoffFactor * events.size();
      }
      case SegmentResult.Violated<S> violated -> events = List.of();
      case SegmentResult.NotChecked<S> notChecked -> events = List.of();
    }
  }

  /** Finds the possible states after the first {@code length} events. */
  private SegmentResult<S> checkSegment(int length) {
    return checkSegment(length, (segment, budget) -> segment.check(startStates, budget));
  }

  /**
   * Looks for one linearization, as if the history ended here. Any violation stands, since later
   * events cannot undo it.
   */
  private SegmentResult<S> checkAsLastSegment() {
    return checkSegment(
        events.size(), (segment, budget) -> segment.checkAsLast(startStates, budget));
  }

  private SegmentResult<S> checkSegment(
      int length, BiFunction<HistorySegment<S>, SearchBudget, SegmentResult<S>> check) {
    SearchBudget budget = limits.searchBudget(searchCredit);
    try {
      return check.apply(buildSegment(length), budget);
    } catch (IllegalArgumentException | ArithmeticException e) {
      return new SegmentResult.NotChecked<>("Not checked: %s.".formatted(e.getMessage()));
    } finally {
      long earned =
          length * (isPostponed() ? CONFIGURATIONS_PER_EVENT_IF_HARD : CONFIGURATIONS_PER_EVENT);
      long unspent = Math.max(0, searchCredit - budget.configurationsTried());
      searchCredit = Math.min(SEARCH_CREDIT_MAX, unspent + earned);
    }
  }

  private void finishIfViolatedOrNotChecked(SegmentResult<S> outcome) {
    switch (outcome) {
      case SegmentResult.Passed<S> passed -> {}
      case SegmentResult.TooHard<S> hard -> {}
      case SegmentResult.Violated<S>(LinearizabilityViolation detected) ->
          violation = Optional.of(detected);
      case SegmentResult.NotChecked<S>(String why) -> uncheckedReason = Optional.of(why);
    }
  }

  /** Whether the current segment exceeded its budget and waits for a retry. */
  private boolean isPostponed() {
    return retryAtSize > 0;
  }

  private boolean isCheckDue() {
    return events.size() >= retryAtSize;
  }

  /** The estimated memory of a segment that was too hard to check. */
  long postponedBytes() {
    return isPostponed() ? BYTES_PER_EVENT * events.size() : 0;
  }

  /** Stops checking the object, and discards the segment that was too hard. */
  void giveUp() {
    int operationCount = events.size() / 2;
    String why = "more than %,d operations in a row are hard to check".formatted(operationCount);
    uncheckedReason = Optional.of(notCheckedMessage(events.getLast().index(), why));
    events = List.of();
  }

  private HistorySegment<S> buildSegment(int length) {
    // Indeterminate operations that have taken effect in some start state must be carried over.
    Set<Long> linearizedAtStart = new HashSet<>();
    startStates.forEach(start -> linearizedAtStart.addAll(start.linearized()));
    linearizedAtStart.retainAll(indeterminate.indices());
    Collection<Op> needed =
        indeterminate.indices().isEmpty()
            ? List.of()
            : indeterminate.relevantTo(callsBefore(events.size()), linearizedAtStart);
    spentWrites.requireUnmentioned(() -> callsBefore(events.size()), needed);
    List<Op> carriedOver = new ArrayList<>(needed);
    carriedOver.addAll(openAtCut);
    carriedOver.sort(Comparator.comparingLong(Op::index));
    return new HistorySegment<>(model, carriedOver, events, length, counted);
  }

  /** The calls on the object since the last cut that began within the first events. */
  private List<Call> callsBefore(int length) {
    List<Call> calls = new ArrayList<>();
    Map<Integer, Op> openByProcess = new HashMap<>();
    openAtCut.forEach(op -> openByProcess.put(op.process(), op));
    for (int at = 0; at < events.size(); at++) {
      Op op = events.get(at);
      if (op.type() == Op.Type.INVOKE) {
        if (at < length) {
          openByProcess.put(op.process(), op);
        }
        continue;
      }
      Op invocation = openByProcess.remove(op.process());
      if (invocation != null && op.type() == Op.Type.OK) {
        calls.add(
            new Call(op.f(), invocation.value(), /* known= */ true, op.value())
                .forModel(model, invocation));
      } else if (invocation != null && isCountedMismatch(op)) {
        calls.add(MismatchCalls.call(invocation.value()));
      } else if (invocation != null && op.type() == Op.Type.INFO) {
        openByProcess.put(op.process(), invocation); // An indeterminate call stays open.
      }
    }
    openByProcess.values().forEach(op -> calls.add(indeterminate.toCall(op)));
    return calls;
  }

  private boolean isCountedMismatch(Op op) {
    return counted != CountedMismatches.NONE && Mismatch.of(op) != Mismatch.NO;
  }

  /** Discards the events of a checked segment. */
  private void cut(int length) {
    Map<Integer, Op> openByProcess = new HashMap<>();
    openAtCut.forEach(op -> openByProcess.put(op.process(), op));
    for (Op op : events.subList(0, length)) {
      if (op.type() == Op.Type.INVOKE) {
        openByProcess.put(op.process(), op);
      } else {
        keepIfIndeterminate(op, openByProcess.remove(op.process()));
      }
    }
    List<Op> rest = new ArrayList<>();
    openAtCut.clear();
    for (Op op : events.subList(length, events.size())) {
      Op invocation = op.type() == Op.Type.INVOKE ? null : openByProcess.remove(op.process());
      keepIfIndeterminate(op, invocation);
      if (invocation == null) { // The operation began after the cut.
        rest.add(op);
      } else if (op.type() == Op.Type.OK || isCountedMismatch(op)) {
        rest.add(op);
        openAtCut.add(invocation);
      }
    }
    checkedEvents += events.size() - rest.size();
    events = rest;
  }

  private void keepIfIndeterminate(Op op, @Nullable Op invocation) {
    if (invocation != null && op.type() == Op.Type.INFO) {
      indeterminate.add(invocation);
    }
  }

  /**
   * The values of the indeterminate writes that were spent on explaining a refused compare-and-set.
   * The search of a segment treats writes as interchangeable if the segment does not mention their
   * values, and spends the oldest. That choice matters only if a later segment mentions the value.
   */
  private final class SpentWrites {
    private final Set<Optional<Object>> values = new HashSet<>();

    /** Notes the choices of a segment, whose writes must still be among the indeterminate ones. */
    void add(List<Call> calls, SegmentResult.Passed<S> result) {
      boolean hadChoice = indeterminate.indices().size() > 1;
      if (hadChoice
          && indeterminate.areOfRegister()
          && calls.stream().anyMatch(MismatchCalls::is)) {
        Set<Long> used = new HashSet<>(result.applied());
        startStates.forEach(state -> used.addAll(state.linearized()));
        result.endStates().forEach(state -> used.addAll(state.linearized()));
        Set<Optional<Object>> spent = indeterminate.blindlyWrittenValues(used);
        spent.removeAll(indeterminate.mentionedValues(calls));
        values.addAll(spent);
      }
    }

    /**
     * Checks that the earlier choices do not matter to a segment.
     *
     * @param carriedOver the segment's indeterminate operations from earlier segments
     * @throws IllegalArgumentException if they do
     */
    void requireUnmentioned(Supplier<List<Call>> calls, Collection<Op> carriedOver) {
      if (values.isEmpty()) {
        return;
      }
      List<Call> all = new ArrayList<>(calls.get());
      carriedOver.forEach(invocation -> all.add(indeterminate.toCall(invocation)));
      if (!Collections.disjoint(indeterminate.mentionedValues(all), values)) {
        throw new IllegalArgumentException(
            "only a check of the whole history can tell which write of unknown outcome a refused"
                + " cas saw; run minos check on the recorded history");
      }
    }
  }
}
