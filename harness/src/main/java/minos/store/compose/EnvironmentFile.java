package minos.store.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads a file with one environment variable per line: {@code NAME=value}. */
final class EnvironmentFile {
  private EnvironmentFile() {}

  static Map<String, String> read(Path file) throws IOException {
    Map<String, String> variables = new LinkedHashMap<>();
    for (String line : Files.readAllLines(file)) {
      String text = line.strip().replaceFirst("^export\\s+", "");
      int equals = text.indexOf('=');
      if (!text.startsWith("#") && equals > 0) {
        variables.put(text.substring(0, equals).strip(), value(text.substring(equals + 1).strip()));
      }
    }
    return variables;
  }

  /**
   * Returns a value without its quotation marks or, if it has none, without the comment after it.
   */
  private static String value(String text) {
    for (String quote : new String[] {"\"", "'"}) {
      int end = text.indexOf(quote, 1);
      if (text.startsWith(quote) && end > 0) {
        return text.substring(1, end);
      }
    }
    return text.replaceFirst("\\s+#.*$", "");
  }
}
