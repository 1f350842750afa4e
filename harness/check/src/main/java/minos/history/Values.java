package minos.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the values of a history: equal values have equal numbers, and nil has the number {@link
 * #NIL}. Whole numbers and lists are stored without objects, since others are rare or repeated.
 *
 * <p>A list is stored as its last element and the list before that. So all reads of a list that
 * grows need no more memory than the longest one.
 */
public final class Values {
  public static final int NIL = 0;

  /** The number that stands for no value. */
  public static final int NONE = -1;

  private static final int CAPACITY_MIN = 64;
  private static final int RECENT_MAX = 1 << 13;
  private static final byte NUMBER = 1;
  private static final byte PAIR = 2;
  private static final byte LIST = 3;
  private static final byte OTHER = 4;

  /** The content of the empty list. */
  private static final long EMPTY = -1;

  private byte[] forms = new byte[CAPACITY_MIN];

  /**
   * For each value, by its form: the integer itself; the numbers of a pair's elements; the numbers
   * of a list's prefix and last element; or an index into {@code others}.
   */
  private long[] contents = new long[CAPACITY_MIN];

  private int size = 1;
  private boolean hasNestedLists;
  private int[] table = new int[2 * CAPACITY_MIN];

  /**
   * A small cache of recently used values, by hash. Reads repeat what was written shortly before,
   * so most lookups hit this array, which fits in the CPU cache. It grows with the table, since
   * there may be a small instance for each object.
   */
  private int[] recent = new int[CAPACITY_MIN];

  private final List<Object> others = new ArrayList<>();
  private final Map<Object, Integer> otherNumbers = new HashMap<>();

  Values() {}

  /** A copy that can get further values without a change to this one. */
  public Values copy() {
    Values copy = new Values();
    copy.forms = forms.clone();
    copy.contents = contents.clone();
    copy.size = size;
    copy.hasNestedLists = hasNestedLists;
    copy.table = table.clone();
    copy.others.addAll(others);
    copy.otherNumbers.putAll(otherNumbers);
    return copy;
  }

  /** The number of values, including nil. */
  public int size() {
    return size;
  }

  public @Nullable Object get(int value) {
    return switch (forms[value]) {
      case NUMBER -> contents[value];
      case PAIR -> Arrays.asList(get(first(value)), get(second(value)));
      case LIST -> list(value);
      case OTHER -> others.get((int) contents[value]);
      default -> null;
    };
  }

  private List<@Nullable Object> list(int value) {
    int[] elements = elements(value);
    return new InternedValueList(this, elements, 0, elements.length);
  }

  public boolean isList(int value) {
    return forms[value] == LIST || forms[value] == PAIR;
  }

  /** Whether some list begins with a list, as a transaction begins with its first step. */
  public boolean hasNestedLists() {
    return hasNestedLists;
  }

  /** The numbers of a list's elements. */
  public int[] elements(int list) {
    int[] elements = new int[length(list)];
    int rest = list;
    for (int place = elements.length - 1; place >= 0 && forms[rest] == LIST; place--) {
      elements[place] = (int) contents[rest];
      rest = (int) (contents[rest] >>> 32);
    }
    if (forms[rest] == PAIR) {
      elements[0] = first(rest);
      elements[1] = second(rest);
    }
    return elements;
  }

  /** The last element of a list; {@link #NONE} if it is empty. */
  public int last(int list) {
    return (int) contents[list];
  }

  /** A list without its last element, if it has at least three; otherwise {@link #NONE}. */
  public int withoutLast(int list) {
    int rest = forms[list] == LIST ? (int) (contents[list] >>> 32) : NONE;
    return rest == NONE || contents[rest] == EMPTY ? NONE : rest;
  }

  /** The length of each value that is a list; 0 for all others. */
  public int[] lengths() {
    int[] lengths = new int[size];
    for (int value = 1; value < size; value++) {
      if (forms[value] == PAIR) {
        lengths[value] = 2;
      } else if (forms[value] == LIST && contents[value] != EMPTY) {
        lengths[value] = lengths[(int) (contents[value] >>> 32)] + 1; // already computed
      }
    }
    return lengths;
  }

  private int length(int value) {
    int length = 0;
    int rest = value;
    for (; forms[rest] == LIST && contents[rest] != EMPTY; length++) {
      rest = (int) (contents[rest] >>> 32);
    }
    return forms[rest] == PAIR ? length + 2 : length;
  }

  /** The first element of a list of two; {@link #NONE} for other values. */
  public int first(int value) {
    return forms[value] == PAIR ? (int) (contents[value] >>> 32) : NONE;
  }

  /** The second element of a list of two; {@link #NONE} for other values. */
  public int second(int value) {
    return forms[value] == PAIR ? (int) contents[value] : NONE;
  }

  public int ofNumber(long number) {
    return of(NUMBER, number);
  }

  int ofPair(int first, int second) {
    hasNestedLists |= isList(first);
    return of(PAIR, ((long) first << 32) | second);
  }

  /** The number of the list whose elements are in a part of an array. */
  public int ofList(int[] elements, int from, int to) {
    if (to - from < 2) {
      hasNestedLists |= from < to && isList(elements[from]);
      int empty = of(LIST, EMPTY);
      return from == to ? empty : of(LIST, ((long) empty << 32) | elements[from]);
    }
    int list = ofPair(elements[from], elements[from + 1]);
    for (int at = from + 2; at < to; at++) {
      list = of(LIST, ((long) list << 32) | elements[at]);
    }
    return list;
  }

  /**
   * The number of a value, which is added if it is new.
   *
   * @param value as converted by {@link Op}
   */
  public int of(@Nullable Object value) {
    return switch (value) {
      case null -> NIL;
      case Long number -> ofNumber(number);
      case List<?> list -> ofList(list);
      default -> ofOther(value);
    };
  }

  private int ofList(List<?> list) {
    int[] elements = new int[list.size()];
    int size = 0;
    for (Object element : list) {
      elements[size++] = of(element);
    }
    return ofList(elements, 0, size);
  }

  /** The number of a value; {@link #NONE} if it does not occur. */
  public int find(@Nullable Object value) {
    return switch (value) {
      case null -> NIL;
      case Long number -> lookup(NUMBER, number);
      case List<?> list -> findList(list);
      default -> otherNumbers.getOrDefault(value, NONE);
    };
  }

  private int findList(List<?> list) {
    // A loop, since a stream needs too much of the stack for deeply nested lists.
    int[] elements = new int[list.size()];
    int size = 0;
    for (Object element : list) {
      elements[size] = find(element);
      if (elements[size++] == NONE) {
        return NONE;
      }
    }
    if (elements.length < 2) {
      int empty = lookup(LIST, EMPTY);
      return empty == NONE || elements.length == 0
          ? empty
          : lookup(LIST, ((long) empty << 32) | elements[0]);
    }
    int found = lookup(PAIR, ((long) elements[0] << 32) | elements[1]);
    for (int at = 2; at < elements.length && found != NONE; at++) {
      found = lookup(LIST, ((long) found << 32) | elements[at]);
    }
    return found;
  }

  private int lookup(byte form, long content) {
    int value = table[slot(form, content)];
    return value == NIL ? NONE : value;
  }

  private int ofOther(Object value) {
    Integer known = otherNumbers.get(value);
    if (known != null) {
      return known;
    }
    int number = append(OTHER, others.size());
    others.add(Objects.requireNonNull(value));
    otherNumbers.put(value, number);
    return number;
  }

  private int of(byte form, long content) {
    int place = DenseNumbering.hash(content + form) & (recent.length - 1);
    int known = recent[place];
    if (contents[known] != content || forms[known] != form) {
      known = internUncached(form, content);
      recent[place] = known;
    }
    return known;
  }

  private int internUncached(byte form, long content) {
    int slot = slot(form, content);
    if (table[slot] != NIL) {
      return table[slot];
    }
    if (2 * (size + 1) > table.length) {
      enlargeTable();
      slot = slot(form, content);
    }
    int number = append(form, content);
    table[slot] = number;
    return number;
  }

  private int append(byte form, long content) {
    if (size == forms.length) {
      int capacity = size + (size >> 1);
      forms = Arrays.copyOf(forms, capacity);
      contents = Arrays.copyOf(contents, capacity);
    }
    forms[size] = form;
    contents[size] = content;
    return size++;
  }

  private int slot(byte form, long content) {
    int mask = table.length - 1;
    int slot = DenseNumbering.hash(content + form) & mask;
    while (table[slot] != NIL && (contents[table[slot]] != content || forms[table[slot]] != form)) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void enlargeTable() {
    table = new int[2 * table.length];
    if (recent.length < RECENT_MAX) {
      recent = new int[2 * recent.length];
    }
    for (int value = 1; value < size; value++) {
      if (forms[value] != OTHER) {
        table[slot(forms[value], contents[value])] = value;
      }
    }
  }
}
