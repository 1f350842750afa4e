package minos.compatibility;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectMapper;

/** Lists the fields of JSON documents, one line each: {@code run.json test.seed: number}. */
public final class StoredJsonFields {
  /** Objects whose keys are data, such as operations or options. */
  private static final Set<String> MAPS =
      Set.of("byJudge", "cluster", "firstBy", "latencies", "options", "recoveryMillis", "tiers");

  /** Fields whose content depends on the store under test. */
  private static final Set<String> ANYTHING = Set.of("body", "value");

  private final String document;
  private final Set<String> lines = new TreeSet<>();

  private StoredJsonFields(String document) {
    this.document = document;
  }

  /**
   * @param document name of the document, with which each line begins
   * @param file one JSON document, or JSON lines
   */
  public static Set<String> of(String document, Path file) throws IOException {
    StoredJsonFields fields = new StoredJsonFields(document);
    try (MappingIterator<JsonNode> all =
        new ObjectMapper().readerFor(JsonNode.class).readValues(file.toFile())) {
      while (all.hasNext()) {
        fields.add("", all.next());
      }
    }
    return fields.lines;
  }

  private void add(String path, JsonNode node) {
    switch (node.getNodeType()) {
      case OBJECT ->
          node.properties().forEach(field -> add(path, field.getKey(), field.getValue()));
      case ARRAY -> {
        lines.add(line(path + "[]"));
        node.forEach(each -> add(path + "[]", each));
      }
      case NULL -> {} // its type is listed where it has a value
      default -> {
        if (!path.endsWith("[]")) {
          lines.add(line(path) + ": " + node.getNodeType().name().toLowerCase(Locale.ROOT));
        }
      }
    }
  }

  private void add(String path, String key, JsonNode value) {
    String name = MAPS.contains(path.replaceFirst(".*\\.", "")) ? "*" : key;
    String below = path.isEmpty() ? name : path + "." + name;
    if (ANYTHING.contains(name)) {
      lines.add(line(below));
    } else {
      add(below, value);
    }
  }

  private String line(String path) {
    return document + " " + path;
  }
}
