package minos.history.format;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The syntax of CSV histories: the names of columns, and the strings that have a special meaning in
 * a cell.
 */
public final class CsvSyntax {
  private static final Pattern DECIMAL = Pattern.compile("-?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?");

  private static final Pattern ROUNDED_INTEGER =
      Pattern.compile("-?[0-9]([.,][0-9]+)?E\\+[0-9]{2}");

  /** A name quoted so that spreadsheets do not evaluate it. */
  private static final Pattern QUOTED_FORMULA = Pattern.compile("\"[=+@-].*\"", Pattern.DOTALL);

  /** The standard column names; other columns become extra fields. */
  public static final List<String> COLUMNS =
      List.of("index", "time", "process", "type", "f", "key", "value");

  private CsvSyntax() {}

  /** Whether a cell with this string would be read as another value, such as a number or nil. */
  public static boolean isAmbiguous(String text) {
    return text.isEmpty()
        || text.equals("nil")
        || !text.strip().equals(text)
        || isInteger(text)
        || looksLikeJson(text)
        || isSpreadsheetBoolean(text);
  }

  /** Whether a spreadsheet would evaluate this string as a formula. */
  public static boolean isFormula(String text) {
    return !text.isEmpty() && "=+-@".indexOf(text.charAt(0)) >= 0;
  }

  /**
   * Whether a column or operation name is a quoted formula, such as {@code "=x"}. Such a name is
   * parsed as a JSON string; all others are taken literally.
   */
  public static boolean isQuotedFormula(String name) {
    return name.startsWith("\"") && QUOTED_FORMULA.matcher(name).matches();
  }

  /** Whether a cell is true or false, as spreadsheets write them. */
  public static boolean isSpreadsheetBoolean(String text) {
    return text.equals("TRUE") || text.equals("FALSE");
  }

  /** Whether a spreadsheet has rounded the integer in a cell, as in 1.23E+18. */
  public static boolean isRounded(String text) {
    return ROUNDED_INTEGER.matcher(text).matches();
  }

  /** Whether a text is a decimal number, such as 7, 007, 7.0 or 7e0. */
  public static boolean isNumber(String text) {
    return DECIMAL.matcher(text).matches();
  }

  public static boolean isInteger(String text) {
    int firstDigit = text.startsWith("-") ? 1 : 0;
    for (int i = firstDigit; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return text.length() > firstDigit;
  }

  /**
   * Whether a non-empty string begins like a JSON list, object or string, or is a JSON literal or
   * number.
   */
  public static boolean looksLikeJson(String text) {
    char first = text.charAt(0);
    return first == '['
        || first == '{'
        || first == '"'
        || text.equals("null")
        || text.equals("true")
        || text.equals("false")
        || ((first == '-' || Character.isDigit(first)) && DECIMAL.matcher(text).matches());
  }
}
