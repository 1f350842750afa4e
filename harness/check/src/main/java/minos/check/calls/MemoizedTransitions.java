package minos.check.calls;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.model.Access;
import minos.model.Call;
import minos.model.Counter;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.ListAppend;
import minos.model.Model;
import minos.model.OneValue;
import minos.model.PriorityQueue;
import minos.model.Stack;

/**
 * Remembers the state transitions of a model, by state and kind of call, so that each is computed
 * once.
 */
final class MemoizedTransitions<S> implements StateTransitions {
  /** Estimated memory for one entry, on a 64-bit machine. */
  private static final long MOVE_BYTES = 80;

  private static final long STATE_BYTES = 160;
  private static final long ELEMENT_BYTES = 16;

  private final Model<S> model;
  private final List<Call> kinds;
  private final boolean[] onlyReads;
  private final boolean[] overwrites;

  private final TextsFoundByCalls texts;
  private final Map<S, Integer> numbers = new HashMap<>();
  private final List<S> states = new ArrayList<>();
  private final Map<Long, Integer> known = new HashMap<>();
  private final int initial;
  private long bytes;

  /** The number that stands for all texts that no call finds. */
  private int neverFound = ILLEGAL;

  private boolean isMerged;

  /**
   * @param texts what all calls find, those after these calls included
   */
  MemoizedTransitions(Model<S> model, List<Call> kinds, TextsFoundByCalls texts) {
    this.model = model;
    this.kinds = kinds;
    this.texts = texts;
    this.onlyReads = new boolean[kinds.size()];
    this.overwrites = new boolean[kinds.size()];
    for (int kind = 0; kind < onlyReads.length; kind++) {
      onlyReads[kind] = model.onlyReads(kinds.get(kind));
      overwrites[kind] = overwrites(model, kinds.get(kind));
    }
    this.initial = number(model.initial());
  }

  /**
   * Whether the call leads to the same state from every state. Only models of one value can say so:
   * in others a write may leave parts of the state as they were.
   */
  private static boolean overwrites(Model<?> model, Call call) {
    return model instanceof OneValue
        && model.access(call).filter(access -> access.leaves() && !access.finds()).isPresent();
  }

  @Override
  public int initial() {
    return initial;
  }

  @Override
  public int step(int state, int kind) {
    long move = ((long) state << 32) | kind;
    Integer next = known.get(move);
    if (next == null) {
      Optional<S> after = model.step(states.get(state), kinds.get(kind));
      next = after.isPresent() ? number(after.get()) : ILLEGAL;
      known.put(move, next);
      bytes += MOVE_BYTES;
    }
    return next;
  }

  @Override
  public boolean onlyReads(int kind) {
    return onlyReads[kind];
  }

  @Override
  public boolean overwrites(int kind) {
    return overwrites[kind];
  }

  @Override
  public boolean observes(int kind) {
    Call call = kinds.get(kind);
    return call.known()
        && switch (model) {
          case OneValue value -> value.access(call).filter(Access::finds).isPresent();
          case Counter counter -> hasRead(kind);
          case GrowOnlySet set -> hasRead(kind);
          case ListAppend list -> hasRead(kind);
          case FifoQueue queue -> call.f().equals("dequeue");
          case PriorityQueue queue -> call.f().equals("dequeue");
          case Stack stack -> call.f().equals("pop");
          default -> model.access(call).map(Access::finds).orElse(true);
        };
  }

  /**
   * Whether the call is a read with a result, for models in which only such calls depend on the
   * state.
   */
  private boolean hasRead(int kind) {
    return onlyReads[kind] && kinds.get(kind).result() != null;
  }

  @Override
  public String describe(int state) {
    return model.describe(states.get(state));
  }

  @Override
  public boolean mergesStates() {
    return isMerged;
  }

  @Override
  public long bytes() {
    return bytes;
  }

  private static int elements(Object state) {
    return switch (state) {
      case Collection<?> many -> many.size();
      case Map<?, ?> many -> 4 * many.size();
      case Optional<?> one -> one.map(MemoizedTransitions::elements).orElse(1);
      case CharSequence text -> text.length();
      default -> 1;
    };
  }

  S state(int number) {
    return states.get(number);
  }

  int number(S state) {
    if (!texts.isNeverFound(state)) {
      return newNumber(state);
    }
    if (neverFound == ILLEGAL) {
      neverFound = newNumber(state);
    }
    isMerged |= !states.get(neverFound).equals(state);
    return neverFound;
  }

  private int newNumber(S state) {
    return numbers.computeIfAbsent(
        state,
        is -> {
          states.add(is);
          bytes += STATE_BYTES + ELEMENT_BYTES * elements(is);
          return states.size() - 1;
        });
  }
}
