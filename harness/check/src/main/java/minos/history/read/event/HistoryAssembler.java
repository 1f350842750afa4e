package minos.history.read.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.history.Values;
import minos.history.read.text.FastScanner.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Collects the events that a parser finds in a file. Unlike {@link ColumnsBuilder}, this class can
 * recover from an event that contradicts earlier events, if {@link InvalidInputHandler} allows
 * that.
 *
 * <p><em>Early completions</em> precede the first invocation. They are valid only in a file that
 * records no invocations at all.
 */
public final class HistoryAssembler {
  /**
   * Added to a process number to get a fresh one when the process is still busy. Jepsen adds the
   * concurrency instead.
   */
  private static final int PROCESS_STEP = 1_000_000;

  private final ColumnsBuilder builder;
  private final EventNumbering numbering;

  /** Maps old to new numbers for processes that invoked again with an operation still open. */
  private final Map<Integer, Integer> renumbered = new HashMap<>();

  /** Held back until it is known whether an invocation follows. */
  private final List<Op> earlyCompletions = new ArrayList<>();

  /** The last rejected event; null for a nemesis event. */
  private @Nullable Op rejectedOp;

  private String rejectReason = "";

  private boolean sawKeyField;
  private @Nullable TimeUnit timeUnit;

  /** What the reader knows about the unit of the recorded times. */
  public enum TimeUnit {
    /** The file has dates. */
    KNOWN,
    TAKEN_FOR_NANOS,
    TAKEN_FOR_SECONDS
  }

  public HistoryAssembler() {
    builder = new ColumnsBuilder();
    numbering = new EventNumbering(this::multiplyTimes);
  }

  /** Continues another one; see {@link ColumnsBuilder#continuation}. */
  public HistoryAssembler(HistoryAssembler earlier) {
    builder = earlier.builder.continuation();
    numbering = earlier.numbering;
  }

  /** The next candidate for a fresh process number; wraps around, so it is never negative. */
  public static int nextProcessNumber(int process) {
    return (process + PROCESS_STEP) & Integer.MAX_VALUE;
  }

  public ColumnsBuilder builder() {
    return builder;
  }

  public EventNumbering numbering() {
    return numbering;
  }

  public Values values() {
    return builder.values();
  }

  public boolean isEmpty() {
    return builder.isEmpty();
  }

  public boolean hasEarlyCompletions() {
    return !earlyCompletions.isEmpty();
  }

  /** Whether the file has a key field. If so, {@code [key value]} tuples are not split. */
  public boolean hasKeyField() {
    return sawKeyField;
  }

  /** Records that the file has a key field; passing false has no effect. */
  public void noteKeyField(boolean hasKeyField) {
    sawKeyField |= hasKeyField;
  }

  public TimeUnit timeUnit() {
    return timeUnit == null ? numbering.timeUnit() : timeUnit;
  }

  /** Whether the file has times. A reader that parses them by itself notes their unit. */
  public boolean hasTimes() {
    return timeUnit != null || numbering.hasTimes();
  }

  public void noteTimeUnit(TimeUnit unit) {
    timeUnit = unit;
  }

  private void multiplyTimes(long factor) {
    builder.multiplyTimes(factor);
    earlyCompletions.replaceAll(op -> op.withTime(op.time() * factor));
  }

  /** Adds an op; returns false if it contradicts earlier events. */
  boolean add(Op op) {
    Optional<String> problem =
        op.isByNemesis() ? Optional.empty() : lateInvocationProblem(op.type());
    if (problem.isEmpty()) {
      problem = builder.add(op.isByNemesis() ? op : withCurrentProcess(op));
    }
    if (problem.isPresent()) {
      rejectedOp = op.isByNemesis() ? null : op;
      rejectReason = problem.get();
      return false;
    }
    numbering.advanceTo(op.index(), op.time());
    return true;
  }

  /** Adds a client's op whose name, key, value and extra fields are given as value ids. */
  public Outcome add(
      long index, long time, int process, Op.Type type, int name, int key, int value, int extra) {
    Optional<String> problem = lateInvocationProblem(type);
    if (problem.isEmpty()) {
      problem = builder.add(index, time, currentProcess(process), type, name, key, value, extra);
    }
    if (problem.isEmpty()) {
      numbering.advanceTo(index, time);
      return Outcome.ADDED;
    }
    rejectedOp = builder.toOp(index, time, process, type, name, key, value, extra);
    rejectReason = problem.get();
    return Outcome.REJECTED;
  }

  /** What is wrong with the last rejected event. */
  String rejectReason() {
    return rejectReason;
  }

  /** Adds an op that is known to be in order; throws if it is rejected. */
  public void addInOrder(Op op) {
    if (!add(op)) {
      throw new IllegalStateException(op + " " + rejectReason);
    }
  }

  private Optional<String> lateInvocationProblem(Op.Type type) {
    return type == Op.Type.INVOKE && hasEarlyCompletions()
        ? Optional.of("is the first invocation, but completions precede it")
        : Optional.empty();
  }

  /** The last rejected event of a client. */
  Optional<Op> rejectedOp() {
    return Optional.ofNullable(rejectedOp);
  }

  /**
   * Recovers from a rejected op, and returns the kind of event that is missing. If a process
   * invokes again before its operation completes, it gets a new process number, as in Jepsen. Both
   * operations are kept, and the first has an unknown outcome.
   */
  MissingEventKind recoverFromRejection() {
    Op op = rejectedOp;
    if (op == null || isDuplicate(op)) {
      return MissingEventKind.NOTHING;
    }
    boolean hasOpenOp = builder.hasOpenOperation(currentProcess(op.process()));
    if (op.type() == Op.Type.INVOKE) {
      if (!numbering.isInOrder(op)) {
        return MissingEventKind.INVOCATION;
      }
      renumber(op.process());
      addInOrder(op);
      return hasOpenOp ? MissingEventKind.MISSING_COMPLETION : MissingEventKind.NOTHING;
    }
    // The rejected op is a completion.
    boolean matchesInvocation = builder.matchesOpenOperation(withCurrentProcess(op));
    if (hasOpenOp) {
      renumber(op.process());
    }
    if (matchesInvocation) {
      return MissingEventKind.of(op.type());
    }
    if (op.type() != Op.Type.FAIL) {
      return MissingEventKind.ORPHAN;
    }
    // A failed operation had no effect, so only the outcome of an open operation can be lost.
    return hasOpenOp ? MissingEventKind.COMPLETION : MissingEventKind.NOTHING;
  }

  /**
   * Saves the rejected op if it is a completion that precedes all invocations.
   *
   * @return the error kind to report if an invocation appears later; empty if the op was not saved
   */
  Optional<MissingEventKind> keepEarlyCompletion() {
    boolean hasInvocations = builder.columns().size() > 0;
    if (hasInvocations || rejectedOp == null || rejectedOp.type() == Op.Type.INVOKE) {
      return Optional.empty();
    }
    earlyCompletions.add(rejectedOp);
    return Optional.of(
        rejectedOp.type() == Op.Type.FAIL ? MissingEventKind.NOTHING : MissingEventKind.ORPHAN);
  }

  /** Whether the event was rejected because early completions precede it. */
  boolean followsEarlyCompletions() {
    return rejectedOp != null && hasEarlyCompletions();
  }

  /**
   * Drops the early completions and retries the rejected invocation; returns false if that fails.
   */
  boolean dropEarlyCompletionsAndRetry() {
    earlyCompletions.clear();
    return add(Objects.requireNonNull(rejectedOp));
  }

  /** The events of a file that has only completions; they are not in the builder. */
  public List<Op> earlyCompletions() {
    return List.copyOf(earlyCompletions);
  }

  /** The number under which a recorded process continues, after any renumbering. */
  private int currentProcess(int process) {
    return renumbered.isEmpty() ? process : renumbered.getOrDefault(process, process);
  }

  private Op withCurrentProcess(Op op) {
    int process = currentProcess(op.process());
    return process == op.process()
        ? op
        : new Op(
            op.index(), op.time(), process, op.type(), op.f(), op.key(), op.value(), op.extra());
  }

  private void renumber(int process) {
    int next = currentProcess(process);
    do {
      next = nextProcessNumber(next);
    } while (!builder.tryReserveProcess(next));
    renumbered.put(process, next);
  }

  /** Whether the history already has the same event under the same index. */
  private boolean isDuplicate(Op op) {
    Op earlier = builder.opAt(op.index()).orElse(null);
    return earlier != null
        && (earlier.process() == op.process() || earlier.process() == currentProcess(op.process()))
        && earlier.type() == op.type()
        && earlier.f().equals(op.f())
        && Objects.equals(earlier.key(), op.key())
        && Objects.equals(earlier.value(), op.value());
  }
}
