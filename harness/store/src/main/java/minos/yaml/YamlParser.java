package minos.yaml;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a YAML document into a tree of nodes with line numbers; does not support tags. */
public final class YamlParser {
  private static final YAMLFactory FACTORY = new YAMLFactory();

  /**
   * The parser's limit on the characters in a file. Nested aliases multiply, so the limit also
   * applies after aliases are expanded.
   */
  private static final long CHARACTERS_MAX = 3L << 20;

  /** What a key or a value needs besides its text, such as a comma and a blank. */
  private static final int SEPARATOR_CHARACTERS = 2;

  /**
   * Matches a position in the parser's error message; the last match is the position of the mistake
   * itself.
   */
  private static final Pattern ERROR_POSITION =
      Pattern.compile("(?m)^ in .*?, line (\\d+), column");

  private final String file;
  private final JsonParser parser;
  private final boolean allowsAliases;
  private final Map<String, AnchoredNode> anchors = new HashMap<>();

  /** The size of what was read so far, with each alias replaced by its value. */
  private long characters;

  private record AnchoredNode(YamlNode node, long characters) {}

  private YamlParser(String file, JsonParser parser, boolean allowsAliases) {
    this.file = file;
    this.parser = parser;
    this.allowsAliases = allowsAliases;
  }

  /**
   * Parses a document without aliases.
   *
   * @param file the file name for error messages
   * @param emptyFileHint what the file must contain, for the message about an empty file
   */
  public static YamlNode read(String file, String text, String emptyFileHint) {
    return read(file, text, emptyFileHint, false);
  }

  /** Parses another program's file: aliases are allowed, and spaces around a value are kept. */
  public static YamlNode readWithAliases(String file, String text, String emptyFileHint) {
    return read(file, text, emptyFileHint, true);
  }

  private static YamlNode read(
      String file, String text, String emptyFileHint, boolean allowsAliases) {
    try (YAMLParser parser = FACTORY.createParser(text)) {
      YamlParser yaml = new YamlParser(file, parser, allowsAliases);
      if (parser.nextToken() == null) {
        throw new MalformedYamlException(file, 1, "the file is empty; " + emptyFileHint);
      }
      YamlNode root = yaml.node();
      if (parser.nextToken() != null) {
        throw yaml.malformed("a second document begins here; keep one per file");
      }
      return root;
    } catch (JsonProcessingException e) {
      throw invalid(file, text, e);
    } catch (IOException e) {
      throw new IllegalStateException("internal error: cannot read YAML from memory", e);
    }
  }

  private static MalformedYamlException invalid(
      String file, String text, JsonProcessingException e) {
    Matcher positions = ERROR_POSITION.matcher(e.getOriginalMessage());
    int errorLine = 0;
    while (positions.find()) {
      errorLine = Integer.parseInt(positions.group(1));
    }
    if (errorLine > 0
        && text.lines().skip(errorLine - 1L).limit(1).anyMatch(it -> it.matches(" *\t.*"))) {
      return new MalformedYamlException(
          file, errorLine, "invalid YAML: this line is indented with a tab; use spaces");
    }
    int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
    String what = e.getOriginalMessage().lines().findFirst().orElse("").strip();
    return new MalformedYamlException(file, line, "invalid YAML: " + what);
  }

  private YamlNode node() throws IOException {
    Object anchor = parser.getObjectId();
    long before = characters;
    characters += SEPARATOR_CHARACTERS;
    YamlNode node = content();
    if (anchor != null) {
      anchors.put(anchor.toString(), new AnchoredNode(node, characters - before));
    }
    return node;
  }

  private YamlNode content() throws IOException {
    int line = line();
    return switch (parser.currentToken()) {
      case START_OBJECT -> new YamlNode.Mapping(line, mapping());
      case START_ARRAY -> new YamlNode.Sequence(line, elements());
      case VALUE_NULL -> new YamlNode.Scalar(line, "", true);
      case VALUE_STRING, VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT, VALUE_TRUE, VALUE_FALSE ->
          scalar(line);
      case VALUE_EMBEDDED_OBJECT, END_OBJECT, END_ARRAY, FIELD_NAME, NOT_AVAILABLE ->
          throw malformed("expected a value; write the value itself");
    };
  }

  private YamlNode scalar(int line) throws IOException {
    if (parser instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
      return resolveAlias(parser.getText());
    }
    characters += parser.getText().length();
    return new YamlNode.Scalar(line, allowsAliases ? parser.getText() : parser.getText().strip());
  }

  private YamlNode resolveAlias(String name) {
    AnchoredNode anchored = allowsAliases ? anchors.get(name) : null;
    if (anchored == null) {
      throw malformed("aliases (*" + name + ") are not supported; repeat the value");
    }
    characters += anchored.characters();
    if (characters > CHARACTERS_MAX) {
      throw malformed(
          "aliases (*%s) expand the file to more than %d MiB; use fewer aliases inside anchors"
              .formatted(name, CHARACTERS_MAX >> 20));
    }
    return anchored.node();
  }

  private Map<String, YamlNode.Entry> mapping() throws IOException {
    Map<String, YamlNode.Entry> keys = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String key = parser.currentName();
      int line = line();
      characters += key.length() + SEPARATOR_CHARACTERS;
      parser.nextToken();
      YamlNode.Entry earlier = keys.put(key, new YamlNode.Entry(line, node()));
      if (earlier != null) {
        throw new MalformedYamlException(
            file, line, "'" + key + "' again, first in line " + earlier.line() + "; keep one");
      }
    }
    return keys;
  }

  private List<YamlNode> elements() throws IOException {
    List<YamlNode> elements = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      elements.add(node());
    }
    return elements;
  }

  private int line() {
    return parser.currentTokenLocation().getLineNr();
  }

  private MalformedYamlException malformed(String what) {
    return new MalformedYamlException(file, line(), what);
  }
}
