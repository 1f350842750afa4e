package minos.store.request;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The values of the placeholders for one server.
 *
 * @param lists of servers, such as {@code members}
 */
public record PlaceholderValues(Map<String, String> single, Map<String, List<String>> lists) {

  /**
   * Lists are joined by commas, and by blanks if their name ends with {@code ...}, or by what
   * follows a bar.
   */
  public Map<String, String> texts() {
    Map<String, String> texts = new HashMap<>();
    lists.forEach((name, list) -> {
      texts.put(name, String.join(",", list));
      texts.put(name + Placeholders.APART, String.join(" ", list));
      TextTemplate.SEPARATORS
          .chars()
          .mapToObj(Character::toString)
          .forEach(by -> texts.put(name + "|" + by, String.join(by, list)));
    });
    texts.putAll(single);
    return texts;
  }

  /**
   * Fills in the words of a command; a word such as {@code {members...}} becomes one for each
   * server.
   */
  public List<String> words(List<TextTemplate> templates) {
    Map<String, String> texts = texts();
    return templates.stream()
        .flatMap(word ->
            lists.entrySet().stream()
                .filter(list -> word.text().equals("{" + list.getKey() + Placeholders.APART + "}"))
                .findFirst()
                .map(list -> list.getValue().stream())
                .orElseGet(() -> Stream.of(word.fill(texts))))
        .toList();
  }
}
