package minos.store.request;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The values of the placeholders for one server.
 *
 * @param lists the placeholders whose values are lists of servers, such as {@code members}
 */
public record PlaceholderValues(Map<String, String> scalars, Map<String, List<String>> lists) {

  /**
   * Returns all values as strings. A list is joined by commas for {@code members}, by spaces for
   * {@code members...}, and by the given separator for {@code members|;}.
   */
  public Map<String, String> asStrings() {
    Map<String, String> strings = new HashMap<>();
    lists.forEach((name, list) -> {
      strings.put(name, String.join(",", list));
      strings.put(name + Placeholders.SPREAD_SUFFIX, String.join(" ", list));
      TextTemplate.SEPARATORS
          .chars()
          .mapToObj(Character::toString)
          .forEach(separator -> strings.put(name + "|" + separator, String.join(separator, list)));
    });
    strings.putAll(scalars);
    return strings;
  }

  /** Fills in a command's arguments; {@code {members...}} expands to one argument per server. */
  public List<String> fillArgv(List<TextTemplate> templates) {
    Map<String, String> strings = asStrings();
    return templates.stream().flatMap(argument -> expand(argument, strings)).toList();
  }

  private Stream<String> expand(TextTemplate argument, Map<String, String> strings) {
    for (Map.Entry<String, List<String>> list : lists.entrySet()) {
      if (argument.text().equals("{" + list.getKey() + Placeholders.SPREAD_SUFFIX + "}")) {
        return list.getValue().stream();
      }
    }
    return Stream.of(argument.fill(strings));
  }
}
