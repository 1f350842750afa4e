package minos.history.convert;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/** Formats values as EDN. */
public final class EdnText {
  private EdnText() {}

  /** Whether a name is valid as a keyword, such as {@code start-partition} or {@code valid?}. */
  static boolean isValidKeyword(String name) {
    for (int at = 0; at < name.length(); at++) {
      char c = name.charAt(at);
      boolean isLetter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
      if (!isLetter && (at == 0 ? "*!_?$%&=<>" : "*!_?$%&=<>.+-0123456789").indexOf(c) < 0) {
        return false;
      }
    }
    return !name.isEmpty();
  }

  /** Formats a name as a keyword if possible, otherwise as a string. */
  static String keywordOrString(String name) {
    return isValidKeyword(name) ? ":" + name : value(name);
  }

  static String process(Op op) {
    return op.isByNemesis() ? ":nemesis" : String.valueOf(op.process());
  }

  public static String value(@Nullable Object value) {
    StringBuilder out = new StringBuilder();
    append(value, out);
    return out.toString();
  }

  static void append(@Nullable Object value, StringBuilder out) {
    switch (value) {
      case null -> out.append("nil");
      case String text -> append(text, out);
      case BigInteger number -> out.append(number).append('N');
      case BigDecimal number -> out.append(number).append('M');
      case List<?> list -> {
        String separator = "[";
        for (Object element : list) {
          append(element, out.append(separator));
          separator = " ";
        }
        out.append(list.isEmpty() ? "[]" : "]");
      }
      case Map<?, ?> map -> {
        String separator = "{";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          append(entry.getKey(), out.append(separator));
          append(entry.getValue(), out.append(' '));
          separator = ", ";
        }
        out.append(map.isEmpty() ? "{}" : "}");
      }
      default -> out.append(value);
    }
  }

  private static void append(String text, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"', '\\' -> out.append('\\').append(c);
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> {
          if (c < ' ') {
            out.append("\\u%04x".formatted((int) c));
          } else {
            out.append(c);
          }
        }
      }
    }
    out.append('"');
  }
}
