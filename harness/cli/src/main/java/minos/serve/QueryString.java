package minos.serve;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import minos.text.UrlPath;
import org.jspecify.annotations.Nullable;

/** The query string of a URL. */
record QueryString(Map<String, String> values) {
  /**
   * Parses a query string, ignoring values that cannot be decoded.
   *
   * @param raw the percent-encoded query, or null
   */
  static QueryString parse(@Nullable String raw) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String pair : raw == null ? new String[0] : raw.split("&", -1)) {
      int equalsIndex = pair.indexOf('=');
      if (equalsIndex > 0) {
        UrlPath.decode(pair.substring(equalsIndex + 1).replace('+', ' '))
            .ifPresent(value -> values.put(pair.substring(0, equalsIndex), value));
      }
    }
    return new QueryString(values);
  }

  String getString(String name) {
    return values.getOrDefault(name, "");
  }

  /** A value as a non-negative number; 0 if it is missing or invalid. */
  int getInt(String name) {
    return getString(name).matches("\\d{1,6}") ? Integer.parseInt(getString(name)) : 0;
  }

  /** Formats this query string with one value replaced. */
  String formatWith(String name, String value) {
    Map<String, String> changed = new LinkedHashMap<>(values);
    changed.put(name, value);
    StringJoiner query = new StringJoiner("&", "?", "");
    changed.forEach((key, each) ->
        query.add(UrlPath.encode(key) + "=" + UrlPath.encode(each).replace("/", "%2F")));
    return query.toString();
  }
}
