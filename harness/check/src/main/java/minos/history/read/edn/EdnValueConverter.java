package minos.history.read.edn;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.history.Values;
import minos.history.read.edn.EdnReader.NoValue;
import minos.history.read.edn.EdnReader.Word;
import org.jspecify.annotations.Nullable;

/**
 * Converts EDN to values that a history can contain. Keywords become strings, and are counted. A
 * history with both {@code :a} and {@code "a"} is rejected, since both would become the same value.
 */
public final class EdnValueConverter {
  private final Values values;

  /** The numbers of the texts that were keywords, and of those that were strings. */
  private final BitSet keywords = new BitSet();

  private final BitSet strings = new BitSet();

  /** The number of keywords that were converted to strings. */
  long words;

  /** Thrown if an element of EDN has no corresponding value in a history. */
  static final class NoSuchValue extends IllegalArgumentException {
    final transient NoValue form;

    NoSuchValue(NoValue form) {
      super(form.problem());
      this.form = form;
    }
  }

  public EdnValueConverter(Values values) {
    this.values = values;
  }

  /** Adds a note on the keywords that were converted, if there were any. */
  public void addNote(List<String> notes) {
    if (words > 0) {
      notes.add("%,d keywords in values were read as strings".formatted(words));
    }
  }

  /** Records whether the text with this number is a keyword; false if it also was the other. */
  boolean isUnambiguous(int text, boolean word) {
    (word ? keywords : strings).set(text);
    return !(word ? strings : keywords).get(text);
  }

  /**
   * Converts a value that checkers need; fails if that is impossible.
   *
   * @throws IllegalArgumentException if different values would become equal, or if there is no such
   *     value
   */
  public @Nullable Object exact(@Nullable Object form) {
    return plain(form, true);
  }

  /** Converts a value that checkers do not need; if that is impossible, returns its text. */
  public @Nullable Object loose(@Nullable Object form) {
    return plain(form, false);
  }

  private @Nullable Object plain(@Nullable Object form, boolean exact) {
    return switch (form) {
      case Word word -> text(word.name(), true, exact);
      case String text -> text(text, false, exact);
      case NoValue none -> {
        if (exact) {
          throw new NoSuchValue(none);
        }
        yield none.text();
      }
      case List<?> list -> {
        List<@Nullable Object> copy = new ArrayList<>(list.size());
        list.forEach(element -> copy.add(plain(element, exact)));
        yield copy;
      }
      case Map<?, ?> map -> plainMap(map, exact);
      case null, default -> form;
    };
  }

  private Map<String, @Nullable Object> plainMap(Map<?, ?> map, boolean exact) {
    Map<String, @Nullable Object> copy = new TreeMap<>();
    map.forEach((key, value) -> {
      String name = String.valueOf(plain(key, exact));
      if (copy.containsKey(name) && exact) {
        throw new IllegalArgumentException("key " + name + " occurs twice in a map");
      }
      copy.put(name, plain(value, exact));
    });
    return copy;
  }

  private String text(String text, boolean word, boolean exact) {
    words += word ? 1 : 0;
    if (exact && !isUnambiguous(values.of(text), word)) {
      throw new IllegalArgumentException(
          ":%s and \"%s\" would become the same value; use only keywords or only strings"
              .formatted(text, text));
    }
    return text;
  }
}
