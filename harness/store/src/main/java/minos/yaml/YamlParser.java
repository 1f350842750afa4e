package minos.yaml;

import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.IOContext;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLParser;

/** Parses a YAML document into a tree of nodes with line numbers; does not support tags. */
public final class YamlParser {
  private static final YAMLFactory FACTORY = new ScalarAnchorFactory();

  /**
   * The parser's limit on the characters in a file. Nested aliases multiply, so the limit also
   * applies after aliases are expanded.
   */
  private static final long CHARACTERS_MAX = 3L << 20;

  /** What each key or value adds to {@link #expandedSize} besides its text, such as ", ". */
  private static final int SEPARATOR_CHARACTERS = 2;

  /** Matches a position in the parser's error message. The last match locates the error. */
  private static final Pattern ERROR_POSITION =
      Pattern.compile("(?m)^ in .*?, line (\\d+), column");

  private final String file;
  private final JsonParser parser;

  /** A third-party file may have aliases, and its values are not trimmed. */
  private final boolean isThirdPartyFile;

  private final Map<String, AnchoredNode> anchors = new HashMap<>();

  /** The number of characters read so far, with aliases expanded. */
  private long expandedSize;

  private record AnchoredNode(YamlNode node, long expandedSize) {}

  private YamlParser(String file, JsonParser parser, boolean isThirdPartyFile) {
    this.file = file;
    this.parser = parser;
    this.isThirdPartyFile = isThirdPartyFile;
  }

  /**
   * Parses a document without aliases.
   *
   * @param file the file name for error messages
   * @param emptyFileHint what the file must contain, for the message about an empty file
   */
  public static YamlNode read(String file, String text, String emptyFileHint) {
    return read(file, text, emptyFileHint, /* isThirdPartyFile= */ false);
  }

  /**
   * Parses a third-party file, such as a compose file. Allows aliases, and does not trim values.
   */
  public static YamlNode readWithAliases(String file, String text, String emptyFileHint) {
    return read(file, text, emptyFileHint, /* isThirdPartyFile= */ true);
  }

  private static YamlNode read(
      String file, String text, String emptyFileHint, boolean isThirdPartyFile) {
    try (YAMLParser parser =
        (YAMLParser) FACTORY.createParser(ObjectReadContext.empty(), new StringReader(text))) {
      YamlParser yaml = new YamlParser(file, parser, isThirdPartyFile);
      if (parser.nextToken() == null) {
        throw new MalformedYamlException(
            file, /* line= */ 1, "the file is empty; " + emptyFileHint);
      }
      YamlNode root = yaml.parseNode();
      if (parser.nextToken() != null) {
        throw yaml.malformed("a second document begins here; keep one per file");
      }
      return root;
    } catch (JacksonException e) {
      throw syntaxError(file, text, e);
    }
  }

  private static MalformedYamlException syntaxError(String file, String text, JacksonException e) {
    Matcher positions = ERROR_POSITION.matcher(e.getOriginalMessage());
    int lineInMessage = 0;
    while (positions.find()) {
      lineInMessage = Integer.parseInt(positions.group(1));
    }
    boolean isIndentedWithTab =
        lineInMessage > 0
            && text.lines().skip(lineInMessage - 1L).limit(1).anyMatch(it -> it.matches(" *\t.*"));
    if (isIndentedWithTab) {
      return new MalformedYamlException(
          file, lineInMessage, "invalid YAML: this line is indented with a tab; use spaces");
    }
    int tokenLine = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
    String problem = e.getOriginalMessage().lines().findFirst().orElse("").strip();
    return new MalformedYamlException(file, tokenLine, "invalid YAML: " + problem);
  }

  private YamlNode parseNode() {
    Object anchor = parser.getObjectId();
    long sizeBefore = expandedSize;
    expandedSize += SEPARATOR_CHARACTERS;
    YamlNode node = parseContent();
    if (anchor != null) {
      anchors.put(anchor.toString(), new AnchoredNode(node, expandedSize - sizeBefore));
    }
    return node;
  }

  private YamlNode parseContent() {
    int line = line();
    return switch (parser.currentToken()) {
      case START_OBJECT -> new YamlNode.Mapping(line, parseMapping());
      case START_ARRAY -> new YamlNode.Sequence(line, parseElements());
      case VALUE_NULL -> new YamlNode.Scalar(line, "", /* isNull= */ true);
      case VALUE_STRING, VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT, VALUE_TRUE, VALUE_FALSE ->
          parseScalar(line);
      case VALUE_EMBEDDED_OBJECT, END_OBJECT, END_ARRAY, PROPERTY_NAME, NOT_AVAILABLE ->
          throw malformed("expected a string, a list or a mapping; !!binary is not supported");
    };
  }

  private YamlNode parseScalar(int line) {
    if (parser instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
      return resolveAlias(parser.getString());
    }
    expandedSize += parser.getString().length();
    return new YamlNode.Scalar(
        line, isThirdPartyFile ? parser.getString() : parser.getString().strip());
  }

  private YamlNode resolveAlias(String name) {
    if (!isThirdPartyFile) {
      throw malformed("aliases (*" + name + ") are not supported; repeat the value");
    }
    AnchoredNode anchored = anchors.get(name);
    if (anchored == null) {
      throw malformed(
          "alias *"
              + name
              + " has no anchor &"
              + name
              + " before it; add one, or repeat the value");
    }
    expandedSize += anchored.expandedSize();
    if (expandedSize > CHARACTERS_MAX) {
      throw malformed(
          "aliases (*%s) expand the file to more than %d MiB; use fewer aliases inside anchors"
              .formatted(name, CHARACTERS_MAX >> 20));
    }
    return anchored.node();
  }

  private Map<String, YamlNode.Entry> parseMapping() {
    Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String key = parser.currentName();
      int line = line();
      expandedSize += key.length() + SEPARATOR_CHARACTERS;
      parser.nextToken();
      YamlNode.Entry earlier = entries.put(key, new YamlNode.Entry(line, parseNode()));
      if (earlier != null) {
        throw new MalformedYamlException(
            file, line, "'" + key + "' again, first in line " + earlier.line() + "; keep one");
      }
    }
    return entries;
  }

  private List<YamlNode> parseElements() {
    List<YamlNode> elements = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      elements.add(parseNode());
    }
    return elements;
  }

  private int line() {
    return parser.currentTokenLocation().getLineNr();
  }

  private MalformedYamlException malformed(String problem) {
    return new MalformedYamlException(file, line(), problem);
  }

  /**
   * Creates parsers that also report the anchor of a scalar, as in {@code image: &image redis}.
   * Jackson's own parser reports only those of lists and mappings.
   */
  private static final class ScalarAnchorFactory extends YAMLFactory {
    /** In the default schema, {@code ~} would be a string. */
    private static final LoadSettings SETTINGS =
        LoadSettings.builder().setSchema(new CoreSchema()).build();

    @Override
    protected YAMLParser _createParser(ObjectReadContext read, IOContext io, Reader reader) {
      return new YAMLParser(
          read,
          io,
          _getBufferRecycler(),
          _streamReadFeatures,
          _formatReadFeatures,
          SETTINGS,
          reader,
          /* ownsReader= */ true) {
        @Override
        protected JsonToken _decodeScalar(ScalarEvent scalar) {
          _currentAnchor = scalar.getAnchor();
          return super._decodeScalar(scalar);
        }
      };
    }
  }
}
