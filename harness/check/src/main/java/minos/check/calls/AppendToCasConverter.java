package minos.check.calls;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Values;
import minos.model.OneValue;
import minos.model.OneValue.Deed;
import org.jspecify.annotations.Nullable;

/**
 * Turns appends to a text into compare-and-sets, so that the fast algorithm for registers applies.
 *
 * <p>Each part must be appended only once, and each text that was found must come apart in only one
 * way: into what was written and what was appended to it. Then an append that some read has seen
 * replaced one known text by another. An append that no read has seen left a text that nobody
 * finds, as a write of a value that nobody reads.
 */
final class AppendToCasConverter {
  private static final long NOTHING = -1;
  private static final int NO_NUMBER = -1;

  private final OneValue model;
  private final List<Optional<Deed>> deeds;
  private final Calls calls;
  private final Columns columns;

  /** The number of each part, which is a text that was written or appended. */
  private final Map<String, Integer> parts = new HashMap<>();

  private final Set<String> appended = new HashSet<>();
  private final Set<Integer> lengths = new TreeSet<>();

  /**
   * Whether the object can be nil, and whether it can be the empty text; appends treat them alike.
   */
  private boolean mayBeNil;

  private boolean mayBeBlank;

  /** The number of each text, by its last part and the number of the text before that part. */
  private final DenseNumbering texts = new DenseNumbering();

  private final int empty = texts.of(NOTHING);

  /** For each appended part that a call has found, the text to which it was appended. */
  private final Map<Integer, Integer> before = new HashMap<>();

  /**
   * For each value that calls have found, the number of its text; absent if no calls can have
   * produced that text.
   */
  private final Map<Integer, Integer> found = new HashMap<>();

  private AppendToCasConverter(OneValue model, List<Optional<Deed>> deeds, Calls calls) {
    this.model = model;
    this.deeds = deeds;
    this.calls = calls;
    columns = calls.columns();
  }

  /**
   * Converts the calls to calls on a register; empty if nothing is appended, or if it is uncertain
   * which appends produced a text.
   */
  static Optional<RegisterCalls> of(OneValue model, List<Optional<Deed>> deeds, Calls calls) {
    AppendToCasConverter all = new AppendToCasConverter(model, deeds, calls);
    return all.hasDistinctParts() && all.takesTextsApart()
        ? Optional.of(all.valueCalls())
        : Optional.empty();
  }

  private Optional<Deed> deed(int call) {
    return deeds.get(columns.f(calls.op()[call]));
  }

  private int argument(int call) {
    return columns.argument(calls.op()[call]);
  }

  private boolean hasDistinctParts() {
    Set<String> written = new HashSet<>();
    boolean known = isWritten(model.initial().orElse(null), written);
    for (int call = 0; call < calls.size() && known; call++) {
      int argument = argument(call);
      Optional<Deed> deed = deed(call);
      known =
          deed.isPresent()
              && switch (deed.get()) {
                case READ -> true;
                case DELETE -> isWritten(null, written);
                case WRITE -> isWritten(columns.values().get(argument), written);
                case APPEND -> {
                  String part = text(argument);
                  yield part != null && !appended.contains(part) && isPart(part, appended);
                }
                // One of unknown outcome may not have found its text.
                case SWAP -> !calls.isCrashed(call) && isSwap(argument, written);
              };
    }
    return known
        && !appended.isEmpty()
        && appended.stream().noneMatch(written::contains)
        && !(mayBeNil && mayBeBlank);
  }

  private boolean isSwap(int pair, Set<String> written) {
    int next = columns.values().second(pair);
    return next != Values.NONE && isWritten(columns.values().get(next), written);
  }

  private boolean isWritten(@Nullable Object value, Set<String> written) {
    mayBeNil |= value == null;
    mayBeBlank |= "".equals(value);
    return value == null || "".equals(value) || isPart(value, written);
  }

  private @Nullable String text(int value) {
    return columns.values().get(value) instanceof String text ? text : null;
  }

  private boolean isPart(@Nullable Object value, Set<String> all) {
    if (!(value instanceof String text) || text.isEmpty()) {
      return false;
    }
    all.add(text);
    parts.putIfAbsent(text, parts.size());
    lengths.add(text.length());
    return true;
  }

  /**
   * Takes apart all texts that were found; false if one is ambiguous, or some part was appended to
   * two texts.
   */
  private boolean takesTextsApart() {
    Set<Integer> values = new HashSet<>();
    for (int call = 0; call < calls.size(); call++) {
      switch (deed(call).orElseThrow()) {
        case READ -> values.add(columns.result(calls.op()[call]));
        case SWAP -> values.add(columns.values().first(argument(call)));
        case WRITE, DELETE, APPEND -> {}
      }
    }
    List<Integer> inOrder = new ArrayList<>();
    for (int value : values) {
      if (value == Values.NIL ? mayBeNil : mayBeBlank && "".equals(text(value))) {
        found.put(value, empty);
      } else if (text(value) != null && !"".equals(text(value))) {
        inOrder.add(value);
      }
    }
    inOrder.sort(Comparator.comparing(value -> String.valueOf(text(value))));
    Beginning beginning = new Beginning();
    return inOrder.stream().allMatch(value -> beginning.takesApart(value));
  }

  /** The text that was taken apart last. The next one in order usually begins in the same way. */
  private final class Beginning {
    private String last = "";

    /**
     * For each position of the last text, in how many ways the text up to there comes apart; at
     * most 2.
     */
    private byte[] ways = {1};

    /** For each position, where the part begins that ends there. */
    private int[] partBegins = {0};

    /** For each position, the number of the text up to there, if it was needed already. */
    private int[] numbers = {empty};

    /** Takes a text apart; false if that is ambiguous, or some part was appended to two texts. */
    boolean takesApart(int value) {
      String text = String.valueOf(text(value));
      if (text.length() >= ways.length) {
        ways = Arrays.copyOf(ways, 2 * text.length());
        partBegins = Arrays.copyOf(partBegins, ways.length);
        numbers = Arrays.copyOf(numbers, ways.length);
      }
      for (int end = sameBeginning(text) + 1; end <= text.length(); end++) {
        findParts(text, end);
      }
      last = text;
      if (ways[text.length()] != 1) {
        return ways[text.length()] == 0; // nobody can have found this text
      }
      Deque<Integer> ends = new ArrayDeque<>();
      for (int end = text.length(); numbers[end] == NO_NUMBER; end = partBegins[end]) {
        ends.push(end);
      }
      for (int end : ends) {
        String part = text.substring(partBegins[end], end);
        int number = parts.getOrDefault(part, 0);
        int start = numbers[partBegins[end]];
        Integer other = appended.contains(part) ? before.putIfAbsent(number, start) : null;
        if (other != null && other != start) {
          return false;
        }
        numbers[end] = after(start, number);
      }
      found.put(value, numbers[text.length()]);
      return true;
    }

    private void findParts(String text, int end) {
      ways[end] = 0;
      numbers[end] = NO_NUMBER;
      for (int length : lengths) {
        int begin = end - length;
        if (begin >= 0 && ways[begin] > 0) {
          String part = text.substring(begin, end);
          if (begin == 0 ? parts.containsKey(part) : appended.contains(part)) {
            ways[end] = (byte) Math.min(2, ways[end] + ways[begin]);
            partBegins[end] = begin;
          }
        }
      }
    }

    private int sameBeginning(String text) {
      int end = Math.min(text.length(), last.length());
      int same = 0;
      while (same < end && text.charAt(same) == last.charAt(same)) {
        same++;
      }
      return same;
    }
  }

  private int after(int text, int part) {
    return texts.of((long) text << 32 | part);
  }

  private RegisterCalls valueCalls() {
    int[] finds = new int[calls.size()];
    int[] leaves = new int[calls.size()];
    for (int call = 0; call < finds.length; call++) {
      int argument = argument(call);
      finds[call] = RegisterTransitions.ANY;
      leaves[call] = RegisterTransitions.ANY;
      switch (deed(call).orElseThrow()) {
        case READ -> {
          int result = columns.result(calls.op()[call]);
          boolean says = result != Values.NIL || model.nilIsFound();
          finds[call] = says ? found(result, call) : RegisterTransitions.ANY;
        }
        case DELETE -> leaves[call] = empty;
        case WRITE -> leaves[call] = written(text(argument));
        case SWAP -> {
          finds[call] = found(columns.values().first(argument), call);
          leaves[call] = written(text(columns.values().second(argument)));
        }
        case APPEND -> {
          int part = parts.getOrDefault(String.valueOf(text(argument)), 0);
          Integer start = before.get(part);
          finds[call] = start == null ? RegisterTransitions.ANY : start;
          leaves[call] = start == null ? unseen(call) : after(start, part);
        }
      }
    }
    int initial = written(model.initial().orElse(null));
    int[] names = new int[texts.size()];
    Arrays.fill(names, Values.NIL);
    return new RegisterCalls(calls, finds, leaves, names, initial, model.describe(model.initial()));
  }

  private int written(@Nullable Object text) {
    return text == null || "".equals(text) ? empty : after(empty, parts.getOrDefault(text, 0));
  }

  private int found(int value, int call) {
    Integer text = found.get(value);
    return text == null ? unseen(call) : text;
  }

  /** A text that no other call finds or leaves. */
  private int unseen(int call) {
    return texts.of(NOTHING - 1 - call);
  }
}
