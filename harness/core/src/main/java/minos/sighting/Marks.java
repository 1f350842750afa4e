package minos.sighting;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A mark is what a store gets in place of a workload's small value: 731900057 for 57. It is rare in
 * other data, fits 31 bits, and still shows its number. Histories keep the small value.
 */
public final class Marks {
  static final int BASE = 731_900_000;

  /**
   * Only numbers below this are followed. The numbers from here on stand for the values of ballast.
   */
  public static final int COUNT = 100_000;

  private static final Pattern BALLAST_VALUE = Pattern.compile("k4\\d{6}v(\\d{1,5})-");

  /** A store that keeps numbers as doubles may print 57 as it is, but its mark like this. */
  private static final Pattern WITH_EXPONENT = Pattern.compile("7\\.319\\d{1,5}[eE]\\+?0?8");

  private Marks() {}

  /** Turns the numbers in a value into marks, also those in a list. */
  public static @Nullable Object toWire(@Nullable Object value) {
    return map(value, number -> hasMark(number) ? BASE + number : number);
  }

  /**
   * Turns the marks in an answer into their numbers. The store never got such a number itself, so
   * if it returns one, that must not pass for the mark.
   */
  public static @Nullable Object fromWire(@Nullable Object value) {
    return map(
        value,
        number -> {
          if (hasMark(number)) {
            return number + " instead of " + (BASE + number);
          }
          return isMark(number) ? number - BASE : number;
        });
  }

  private static boolean hasMark(long number) {
    return number > 0 && number < COUNT;
  }

  private static boolean isMark(long value) {
    return value > BASE && value < BASE + COUNT;
  }

  /**
   * A mark whose first and third bytes are equal looks like its neighbours in the other byte order.
   */
  static boolean isDistinct(long value) {
    return isMark(value) && (byte) (value >> 8) != (byte) (value >> 24);
  }

  /** The number under which a value of the history, or of ballast, is seen. */
  public static OptionalInt numberOf(@Nullable Object value) {
    if (value instanceof String text) {
      Matcher ballast = BALLAST_VALUE.matcher(text);
      return ballast.lookingAt()
          ? OptionalInt.of(COUNT + Integer.parseInt(ballast.group(1)))
          : OptionalInt.empty();
    }
    return value instanceof Long number && isDistinct(BASE + number)
        ? OptionalInt.of(number.intValue())
        : OptionalInt.empty();
  }

  private static @Nullable Object map(@Nullable Object value, LongFunction<Object> change) {
    if (value instanceof Long || value instanceof Integer) {
      return change.apply(((Number) value).longValue());
    }
    if (value != null
        && !(value instanceof Collection<?>)
        && WITH_EXPONENT.matcher(value.toString()).matches()) {
      return change.apply(new BigDecimal(value.toString()).longValueExact());
    }
    if (value instanceof Collection<?> elements) {
      Collection<@Nullable Object> changed =
          value instanceof Set ? new LinkedHashSet<>() : new ArrayList<>(elements.size());
      elements.forEach(element -> changed.add(map(element, change)));
      return changed;
    }
    return value;
  }
}
