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
 * Turns string appends into compare-and-sets, so that the fast register algorithm applies. For
 * example, if a read returns "ab", append("b") becomes cas("a", "ab"). An unobserved append becomes
 * a write of a value that is never read.
 *
 * <p>A <em>part</em> is the argument of a write or append. Each part must be appended only once,
 * and each observed string must split into parts in only one way.
 */
final class AppendToCasConverter {
  /** The key of the empty string in {@link #stringIds}. {@link #freshId} uses the lower keys. */
  private static final long EMPTY_KEY = -1;

  private static final int NO_ID = -1;
  private static final int NO_WRITE = RegisterTransitions.ANY;

  private final OneValue model;
  private final RegisterRules rules;
  private final Calls calls;
  private final Columns columns;

  /** The id of each part (a written or appended string). */
  private final Map<String, Integer> partIds = new HashMap<>();

  private final Set<String> appended = new HashSet<>();
  private final Set<Integer> partLengths = new TreeSet<>();

  /**
   * Whether the object can be nil. Appends treat nil like the empty string, so both share {@link
   * #emptyId}, and the conversion is impossible if both can occur.
   */
  private boolean mayBeNil;

  private boolean mayBeEmptyString;

  /** String ids, keyed by (prefix id, id of the last part). */
  private final DenseNumbering stringIds = new DenseNumbering();

  private final int emptyId = stringIds.intern(EMPTY_KEY);

  /** For each observed append, maps its part id to the id of the preceding string. */
  private final Map<Integer, Integer> prefixByPart = new HashMap<>();

  /**
   * Maps the id that an observed value has in the columns to its string id; absent if the calls
   * cannot produce that string.
   */
  private final Map<Integer, Integer> stringIdByValue = new HashMap<>();

  private AppendToCasConverter(RegisterRules rules, Calls calls) {
    this.model = rules.model();
    this.rules = rules;
    this.calls = calls;
    columns = calls.columns();
  }

  /**
   * Converts the calls to calls on a register; empty if nothing is appended, or if it is uncertain
   * which appends produced a string.
   */
  static Optional<RegisterCalls> convert(RegisterRules rules, Calls calls) {
    AppendToCasConverter converter = new AppendToCasConverter(rules, calls);
    return converter.tryCollectParts() && converter.trySplitAll()
        ? Optional.of(converter.registerCalls())
        : Optional.empty();
  }

  private Optional<Deed> effect(int call) {
    return rules.effectOf(calls, call);
  }

  private int argument(int call) {
    return columns.argument(calls.op()[call]);
  }

  /** Collects the parts; false if the calls cannot be converted. */
  private boolean tryCollectParts() {
    Set<String> written = new HashSet<>();
    boolean isConvertible = tryAddWrite(model.initial().orElse(null), written);
    for (int call = 0; call < calls.size() && isConvertible; call++) {
      int argument = argument(call);
      Optional<Deed> effect = effect(call);
      isConvertible =
          effect.isPresent()
              && switch (effect.get()) {
                case READ -> true;
                case DELETE -> tryAddWrite(null, written);
                case WRITE -> tryAddWrite(columns.values().get(argument), written);
                case APPEND -> {
                  String part = asString(argument);
                  yield part != null && !appended.contains(part) && tryAddPart(part, appended);
                }
                // A compare-and-set of unknown outcome does not prove its expected string existed.
                case SWAP -> !calls.isCrashed(call) && tryAddCas(argument, written);
              };
    }
    return isConvertible
        && !appended.isEmpty()
        && appended.stream().noneMatch(written::contains)
        && !(mayBeEmptyString && (mayBeNil || rules.isEmptyStringNil()));
  }

  private boolean tryAddCas(int pair, Set<String> written) {
    int newValue = columns.values().second(pair);
    return newValue != Values.NONE && tryAddWrite(columns.values().get(newValue), written);
  }

  private boolean tryAddWrite(@Nullable Object value, Set<String> written) {
    mayBeNil |= value == null;
    mayBeEmptyString |= "".equals(value);
    return value == null || "".equals(value) || tryAddPart(value, written);
  }

  private @Nullable String asString(int value) {
    return columns.values().get(value) instanceof String text ? text : null;
  }

  private boolean tryAddPart(@Nullable Object value, Set<String> parts) {
    if (!(value instanceof String text) || text.isEmpty()) {
      return false;
    }
    parts.add(text);
    partIds.putIfAbsent(text, partIds.size());
    partLengths.add(text.length());
    return true;
  }

  /**
   * Splits all observed strings into parts; false if a split is ambiguous, or a part was appended
   * to two strings.
   */
  private boolean trySplitAll() {
    Set<Integer> observedValues = new HashSet<>();
    for (int call = 0; call < calls.size(); call++) {
      switch (effect(call).orElseThrow()) {
        case READ -> observedValues.add(columns.result(calls.op()[call]));
        case SWAP -> observedValues.add(columns.values().first(argument(call)));
        case WRITE, DELETE, APPEND -> {
          if (rules.returnsOldValue(calls, call)) {
            observedValues.add(columns.result(calls.op()[call]));
          }
        }
      }
    }
    List<Integer> valuesToSplit = new ArrayList<>();
    for (int value : observedValues) {
      String text = asString(value);
      boolean isPossibleNil = (mayBeNil || rules.isEmptyStringNil()) && value == Values.NIL;
      boolean isPossibleEmpty = (mayBeEmptyString || rules.isEmptyStringNil()) && "".equals(text);
      if (isPossibleNil || isPossibleEmpty) {
        stringIdByValue.put(value, emptyId);
      } else if (text != null && !text.isEmpty()) {
        valuesToSplit.add(value);
      }
    }
    valuesToSplit.sort(Comparator.comparing(value -> String.valueOf(asString(value))));
    StringSplitter splitter = new StringSplitter();
    return valuesToSplit.stream().allMatch(value -> splitter.trySplit(value));
  }

  /**
   * Splits strings into parts. Reuses the work for the previous string, which in sorted order
   * usually shares a prefix.
   */
  private final class StringSplitter {
    private String previousString = "";

    /** For each prefix of the previous string, the number of ways to split it, capped at 2. */
    private byte[] splitCounts = {1};

    /** For each position, the start of the part that ends there. */
    private int[] partStarts = {0};

    /** For each position, the id of the prefix that ends there, if already computed. */
    private int[] prefixIds = {emptyId};

    /**
     * Splits a string into parts; false if that is ambiguous, or a part was appended to two
     * strings.
     */
    boolean trySplit(int value) {
      String text = String.valueOf(asString(value));
      if (text.length() >= splitCounts.length) {
        splitCounts = Arrays.copyOf(splitCounts, 2 * text.length());
        partStarts = Arrays.copyOf(partStarts, splitCounts.length);
        prefixIds = Arrays.copyOf(prefixIds, splitCounts.length);
      }
      for (int end = commonPrefixLength(text) + 1; end <= text.length(); end++) {
        countSplitsEndingAt(text, end);
      }
      previousString = text;
      if (splitCounts[text.length()] == 0) {
        return true; // No calls can produce this string, so the checker will reject its read.
      }
      if (splitCounts[text.length()] > 1) {
        return false;
      }
      // Walk back to the longest prefix that has an id, then assign ids part by part.
      Deque<Integer> ends = new ArrayDeque<>();
      for (int end = text.length(); prefixIds[end] == NO_ID; end = partStarts[end]) {
        ends.push(end);
      }
      for (int end : ends) {
        String part = text.substring(partStarts[end], end);
        int partId = partIds.getOrDefault(part, 0);
        int prefixId = prefixIds[partStarts[end]];
        if (appended.contains(part)) {
          Integer knownPrefixId = prefixByPart.putIfAbsent(partId, prefixId);
          if (knownPrefixId != null && knownPrefixId != prefixId) {
            return false;
          }
        }
        prefixIds[end] = concatenatedId(prefixId, partId);
      }
      stringIdByValue.put(value, prefixIds[text.length()]);
      return true;
    }

    private void countSplitsEndingAt(String text, int end) {
      splitCounts[end] = 0;
      prefixIds[end] = NO_ID;
      for (int length : partLengths) {
        int begin = end - length;
        if (begin >= 0 && splitCounts[begin] > 0) {
          String part = text.substring(begin, end);
          // Only the first part of a string may come from a write.
          boolean isPart = begin == 0 ? partIds.containsKey(part) : appended.contains(part);
          if (isPart) {
            splitCounts[end] = (byte) Math.min(2, splitCounts[end] + splitCounts[begin]);
            partStarts[end] = begin;
          }
        }
      }
    }

    private int commonPrefixLength(String text) {
      int end = Math.min(text.length(), previousString.length());
      int same = 0;
      while (same < end && text.charAt(same) == previousString.charAt(same)) {
        same++;
      }
      return same;
    }
  }

  private int concatenatedId(int prefixId, int partId) {
    return stringIds.intern((long) prefixId << 32 | partId);
  }

  private RegisterCalls registerCalls() {
    int[] readValues = new int[calls.size()];
    int[] writtenValues = new int[calls.size()];
    for (int call = 0; call < readValues.length; call++) {
      int argument = argument(call);
      boolean returnsOld = rules.returnsOldValue(calls, call);
      readValues[call] =
          returnsOld ? observedId(columns.result(calls.op()[call]), call) : RegisterTransitions.ANY;
      writtenValues[call] = NO_WRITE;
      switch (effect(call).orElseThrow()) {
        case READ -> {
          int result = columns.result(calls.op()[call]);
          boolean matchesAnyValue = result == Values.NIL && !model.nilIsFound();
          readValues[call] = matchesAnyValue ? RegisterTransitions.ANY : observedId(result, call);
        }
        case DELETE -> writtenValues[call] = emptyId;
        case WRITE -> writtenValues[call] = writtenId(asString(argument));
        case SWAP -> {
          readValues[call] = observedId(columns.values().first(argument), call);
          writtenValues[call] = writtenId(asString(columns.values().second(argument)));
        }
        case APPEND -> {
          int partId = partIds.getOrDefault(String.valueOf(asString(argument)), 0);
          Integer prefixId =
              returnsOld ? Integer.valueOf(readValues[call]) : prefixByPart.get(partId);
          readValues[call] = prefixId == null ? RegisterTransitions.ANY : prefixId;
          writtenValues[call] = prefixId == null ? freshId(call) : concatenatedId(prefixId, partId);
        }
      }
    }
    int initial = writtenId(model.initial().orElse(null));
    // The string ids have no counterparts in the columns, so nil is a placeholder.
    int[] columnValueIds = new int[stringIds.size()];
    Arrays.fill(columnValueIds, Values.NIL);
    return new RegisterCalls(
        calls, readValues, writtenValues, columnValueIds, initial, model.describe(model.initial()));
  }

  private int writtenId(@Nullable Object text) {
    return text == null || "".equals(text)
        ? emptyId
        : concatenatedId(emptyId, partIds.getOrDefault(text, 0));
  }

  private int observedId(int value, int call) {
    Integer id = stringIdByValue.get(value);
    return id == null ? freshId(call) : id;
  }

  /** The id of a fresh string that no other call reads or writes. */
  private int freshId(int call) {
    return stringIds.intern(EMPTY_KEY - 1 - call);
  }
}
