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
    Map<String, String> texts = new HashMap<>();
    lists.forEach((name, list) -> {
      texts.put(name, String.join(",", list));
      texts.put(name + Placeholders.SPREAD_SUFFIX, String.join(" ", list));
      TextTemplate.SEPARATORS
          .chars()
          .mapToObj(Character::toString)
          .forEach(separator -> texts.put(name + "|" + separator, String.join(separator, list)));
    });
    texts.putAll(scalars);
    return texts;
  }

  /**
   * Fills in the words of a command; a word such as {@code {members...}} expands to one word per
   * server.
   */
  public List<String> fillWords(List<TextTemplate> templates) {
    Map<String, String> texts = asStrings();
    return templates.stream()
        .flatMap(word ->
            lists.entrySet().stream()
                .filter(list ->
                    word.text().equals("{" + list.getKey() + Placeholders.SPREAD_SUFFIX + "}"))
                .findFirst()
                .map(list -> list.getValue().stream())
                .orElseGet(() -> Stream.of(word.fill(texts))))
        .toList();
  }
}
