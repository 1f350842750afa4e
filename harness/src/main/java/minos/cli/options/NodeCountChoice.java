package minos.cli.options;

import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine;

/**
 * The value of {@code --nodes}: {@code 5}, or {@code coordinator=3,storage=5}.
 *
 * @param counts as in {@link minos.cluster.StoreChoices#counts}
 */
public record NodeCountChoice(Map<String, Integer> counts) {
  /** Parses the option. */
  public static final class Converter implements CommandLine.ITypeConverter<NodeCountChoice> {
    @Override
    public NodeCountChoice convert(String text) {
      return parse(text);
    }
  }

  private static NodeCountChoice parse(String text) {
    if (text.matches("[+-]?\\d{1,9}")) {
      return new NodeCountChoice(Map.of("", Integer.valueOf(text)));
    }
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (String pair : text.split(",", -1)) {
      String[] words = pair.strip().split("=", 2);
      if (words.length < 2
          || words[0].isEmpty()
          || !words[1].matches("\\d{1,9}")
          || counts.put(words[0], Integer.valueOf(words[1])) != null) {
        throw new CommandLine.TypeConversionException(
            "'" + text + "' is not a number, or numbers by role such as coordinator=3,storage=5");
      }
    }
    return new NodeCountChoice(counts);
  }
}
