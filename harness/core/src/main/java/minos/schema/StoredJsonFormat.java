package minos.schema;

import static minos.json.JsonTrees.JSON;

import minos.json.JsonRecords;
import minos.json.JsonTrees;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The kinds of JSON files that Minos stores, with their schema versions.
 *
 * <p>New fields do not need a new version; existing fields keep their meaning. JSON Lines files,
 * such as {@code history.jsonl} and {@code results.jsonl}, have no version of their own. If their
 * format changes, raise the version of the adjacent {@code run.json} or {@code suite.json}.
 */
public enum StoredJsonFormat {
  RUN("run.json", 1),
  VERDICT("verdict.json", 1),
  FAULTS("faults.json", 1),
  /** The statistics of a run. */
  FIGURES("figures.json", 1),
  SCENARIO("scenario.json", 1),
  COURSE("course.json", 1),
  SUITE("suite.json", 1),
  FINDING("finding.json", 1),
  NIGHTS("nights.json", 1),
  /** The output of {@code minos hunt --json FILE}. */
  HUNT("the result of a hunt", 1),
  /** A line of {@code minos check --json}. */
  CHECK("a line of check --json", 1);

  public static final String VERSION_FIELD = "schemaVersion";

  /** The prefix of the parser's message about truncated input. */
  private static final String TRUNCATION_MESSAGE = "Unexpected end-of-input";

  private final String fileName;
  private final int version;

  StoredJsonFormat(String fileName, int version) {
    this.fileName = fileName;
    this.version = version;
  }

  /** The name of the file, or a description if the user chooses the name. */
  public String fileName() {
    return fileName;
  }

  /** The schema version that this build writes. */
  public int version() {
    return version;
  }

  /** Creates a JSON object that begins with the schema version. */
  public ObjectNode newObject() {
    return JSON.createObjectNode().put(VERSION_FIELD, version);
  }

  /** The version, and then the fields of a record; see {@link JsonRecords}. */
  public ObjectNode toTree(Record content) {
    return newObject().setAll((ObjectNode) JsonRecords.toTree(content));
  }

  /** The text of a file that holds a record. */
  public String format(Record content) {
    return JsonTrees.prettyPrint(toTree(content));
  }

  /**
   * Parses a stored file.
   *
   * @param source the file, as the user knows it
   * @throws UnreadableJsonException if it is not a JSON object, or has an unknown version
   */
  public JsonNode read(String source, String text) {
    try {
      JsonNode root = JSON.readTree(text);
      if (root.isMissingNode()) {
        throw UnreadableJsonException.damaged(source, "is empty");
      }
      if (!root.isObject()) {
        throw UnreadableJsonException.damaged(source, "is not a JSON object");
      }
      JsonNode storedVersion = root.path(VERSION_FIELD);
      boolean isKnownVersion = storedVersion.isInt() && storedVersion.intValue() == version;
      if (!storedVersion.isMissingNode() && !isKnownVersion) {
        throw UnreadableJsonException.unknownVersion(source, storedVersion.toString(), version);
      }
      return root;
    } catch (JacksonException e) {
      int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
      String parserMessage = e.getOriginalMessage().lines().findFirst().orElse("");
      throw UnreadableJsonException.damaged(
          source,
          parserMessage.startsWith(TRUNCATION_MESSAGE)
              ? "is cut off in line " + line
              : "is not valid JSON in line " + line + ": " + parserMessage);
    }
  }

  public static boolean isVersionField(String field) {
    return field.equals(VERSION_FIELD);
  }
}
