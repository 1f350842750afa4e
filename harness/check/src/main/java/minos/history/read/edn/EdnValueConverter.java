package minos.history.read.edn;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.history.Values;
import minos.history.read.edn.EdnReader.UnsupportedForm;
import minos.history.read.edn.EdnReader.Word;
import org.jspecify.annotations.Nullable;

/**
 * Converts EDN forms to history values. Keywords become strings. A history with both {@code :a} and
 * {@code "a"} is rejected, since they would collide.
 */
public final class EdnValueConverter {
  private final Values values;

  /** The ids of the values that occurred as keywords. */
  private final BitSet keywords = new BitSet();

  private final BitSet strings = new BitSet();

  /** The number of keywords that were converted to strings. */
  long keywordCount;

  /** Thrown if a history cannot represent an EDN form. */
  static final class UnsupportedValue extends IllegalArgumentException {
    final transient UnsupportedForm form;

    UnsupportedValue(UnsupportedForm form) {
      super(form.problem());
      this.form = form;
    }
  }

  public EdnValueConverter(Values values) {
    this.values = values;
  }

  /** Adds a note on the keywords that were converted, if there were any. */
  public void addKeywordNote(List<String> notes) {
    if (keywordCount > 0) {
      notes.add("%,d keywords in values were read as strings".formatted(keywordCount));
    }
  }

  /**
   * Records whether a value occurred as a keyword or as a string; returns false if it has now
   * occurred as both.
   */
  boolean recordAndCheckUnambiguous(int valueId, boolean isKeyword) {
    BitSet sameKind = isKeyword ? keywords : strings;
    BitSet otherKind = isKeyword ? strings : keywords;
    sameKind.set(valueId);
    return !otherKind.get(valueId);
  }

  /**
   * Converts a value that checkers need.
   *
   * @throws IllegalArgumentException if different values would become equal, or the form is
   *     unsupported
   */
  public @Nullable Object convertStrictly(@Nullable Object form) {
    return convert(form, /* strict= */ true);
  }

  /** Converts a value that checkers do not need; an unsupported form becomes its source text. */
  public @Nullable Object convertLeniently(@Nullable Object form) {
    return convert(form, /* strict= */ false);
  }

  private @Nullable Object convert(@Nullable Object form, boolean strict) {
    return switch (form) {
      case Word word -> convertString(word.name(), /* isKeyword= */ true, strict);
      case String text -> convertString(text, /* isKeyword= */ false, strict);
      case UnsupportedForm unsupported -> {
        if (strict) {
          throw new UnsupportedValue(unsupported);
        }
        yield unsupported.text();
      }
      case List<?> list -> {
        List<@Nullable Object> copy = new ArrayList<>(list.size());
        list.forEach(element -> copy.add(convert(element, strict)));
        yield copy;
      }
      case Map<?, ?> map -> convertMap(map, strict);
      case null, default -> form;
    };
  }

  private Map<String, @Nullable Object> convertMap(Map<?, ?> map, boolean strict) {
    Map<String, @Nullable Object> copy = new TreeMap<>();
    map.forEach((key, value) -> {
      String name = String.valueOf(convert(key, strict));
      if (copy.containsKey(name) && strict) {
        throw new IllegalArgumentException("key " + name + " occurs twice in a map");
      }
      copy.put(name, convert(value, strict));
    });
    return copy;
  }

  private String convertString(String text, boolean isKeyword, boolean strict) {
    keywordCount += isKeyword ? 1 : 0;
    if (strict && !recordAndCheckUnambiguous(values.of(text), isKeyword)) {
      throw new IllegalArgumentException(
          ":%s and \"%s\" would become the same value; use only keywords or only strings"
              .formatted(text, text));
    }
    return text;
  }
}
