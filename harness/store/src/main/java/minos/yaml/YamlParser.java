package minos.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ScannerException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/** Parses a YAML document into a tree of nodes with line numbers; does not support tags. */
public final class YamlParser {
  private static final LoadSettings SETTINGS = LoadSettings.builder().build();
  private static final List<String> NULLS = List.of("", "~", "null", "Null", "NULL");

  /**
   * The parser's limit on the characters in a file. Nested aliases multiply, so the limit also
   * applies after aliases are expanded.
   */
  private static final long CHARACTERS_MAX = 3L << 20;

  /** Each level takes room on the stack. */
  private static final int DEPTH_MAX = 500;

  /** What each key or value adds to {@link #expandedSize} besides its text, such as ", ". */
  private static final int SEPARATOR_CHARACTERS = 2;

  private final String file;
  private final Parser parser;

  /** A third-party file may have aliases, and its values are not trimmed. */
  private final boolean isThirdPartyFile;

  private final Map<String, AnchoredNode> anchors = new HashMap<>();

  /** The number of characters read so far, with aliases expanded. */
  private long expandedSize;

  /** That of the latest event. */
  private int line = 1;

  private record AnchoredNode(YamlNode node, long expandedSize) {}

  private YamlParser(String file, String text, boolean isThirdPartyFile) {
    this.file = file;
    this.parser = new ParserImpl(SETTINGS, new StreamReader(SETTINGS, text));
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
    YamlParser yaml = new YamlParser(file, text, isThirdPartyFile);
    try {
      return yaml.parseOnlyDocument(emptyFileHint);
    } catch (YamlEngineException e) {
      throw yaml.syntaxError(text, e);
    }
  }

  private YamlNode parseOnlyDocument(String emptyFileHint) {
    parser.next(); // The start of the stream.
    if (!skip(Event.ID.DocumentStart)) {
      throw malformed("the file is empty; " + emptyFileHint);
    }
    YamlNode root = parseNode(/* depth= */ 0);
    parser.next(); // The end of the document.
    if (skip(Event.ID.DocumentStart)) {
      line = lineOf(parser.peekEvent().getStartMark());
      throw malformed("a second document begins here; keep one per file");
    }
    return root;
  }

  private MalformedYamlException syntaxError(String text, YamlEngineException e) {
    String problem = String.valueOf(e.getMessage());
    if (e instanceof MarkedYamlEngineException marked) {
      line = lineOf(marked.getProblemMark());
      if (marked instanceof ScannerException) {
        // A missing colon or quote is noticed only in a later line.
        line = lineOf(marked.getContextMark());
      }
      problem = marked.getProblem();
    }
    boolean isIndentedWithTab =
        text.lines().skip(line - 1L).limit(1).anyMatch(it -> it.matches(" *\t.*"));
    return malformed(
        "invalid YAML: "
            + (isIndentedWithTab
                ? "this line is indented with a tab; use spaces"
                : problem.lines().findFirst().orElse("").strip()));
  }

  private YamlNode parseNode(int depth) {
    NodeEvent event = (NodeEvent) next();
    if (depth > DEPTH_MAX) {
      throw malformed("more than %d nested lists and mappings, the limit".formatted(DEPTH_MAX));
    }
    long sizeBefore = expandedSize;
    expandedSize += SEPARATOR_CHARACTERS;
    if (event instanceof AliasEvent alias) {
      return resolveAlias(alias.getAlias().getValue());
    }
    YamlNode node =
        switch (event) {
          case ScalarEvent scalar -> parseScalar(scalar);
          case MappingStartEvent _ -> new YamlNode.Mapping(line, parseMapping(depth + 1));
          default -> new YamlNode.Sequence(line, parseElements(depth + 1));
        };
    event
        .getAnchor()
        .ifPresent(
            it -> anchors.put(it.getValue(), new AnchoredNode(node, expandedSize - sizeBefore)));
    return node;
  }

  private YamlNode parseScalar(ScalarEvent scalar) {
    String text = scalar.getValue();
    String tag = scalar.getTag().orElse("");
    if (tag.equals(Tag.BINARY.getValue())) {
      throw malformed("expected a string, a list or a mapping; !!binary is not supported");
    }
    if (tag.equals(Tag.NULL.getValue())
        || (scalar.getImplicit().canOmitTagInPlainScalar() && NULLS.contains(text))) {
      return new YamlNode.Scalar(line, "", /* isNull= */ true);
    }
    expandedSize += text.length();
    return new YamlNode.Scalar(line, isThirdPartyFile ? text : text.strip());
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

  private Map<String, YamlNode.Entry> parseMapping(int depth) {
    Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
    while (!skip(Event.ID.MappingEnd)) {
      if (!(next() instanceof ScalarEvent scalar)) {
        throw malformed(
            "invalid YAML: a key must be a string; put a value that begins with { in quotes");
      }
      String key = scalar.getValue();
      int keyLine = line;
      expandedSize += key.length() + SEPARATOR_CHARACTERS;
      YamlNode.Entry earlier = entries.put(key, new YamlNode.Entry(keyLine, parseNode(depth)));
      if (earlier != null) {
        throw new MalformedYamlException(
            file, keyLine, "'" + key + "' again, first in line " + earlier.line() + "; keep one");
      }
    }
    return entries;
  }

  private List<YamlNode> parseElements(int depth) {
    List<YamlNode> elements = new ArrayList<>();
    while (!skip(Event.ID.SequenceEnd)) {
      elements.add(parseNode(depth));
    }
    return elements;
  }

  private Event next() {
    Event event = parser.next();
    line = lineOf(event.getStartMark());
    return event;
  }

  /** Returns whether the next event is of this kind, and then moves past it. */
  private boolean skip(Event.ID kind) {
    boolean isNext = parser.checkEvent(kind);
    if (isNext) {
      parser.next();
    }
    return isNext;
  }

  private int lineOf(Optional<Mark> mark) {
    return mark.map(it -> it.getLine() + 1).orElse(line);
  }

  private MalformedYamlException malformed(String problem) {
    return new MalformedYamlException(file, line, problem);
  }
}
