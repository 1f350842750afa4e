package minos.history.read.json;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.history.format.FieldNames;
import minos.history.read.operation.PorcupineEvents;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/**
 * The layout of a history in a JSON file, detected from its first bytes.
 *
 * @param kind selects the reader
 * @param containerField the top-level field that holds all events; empty if there is none
 */
public record JsonShape(Kind kind, String containerField) {
  private static final String NO_CONTAINER = "";
  private static final List<String> CONTAINER_FIELDS =
      List.of("history", "operations", "ops", "events", "data");

  public enum Kind {
    /** The file has one event per line. */
    LINES,
    /** The events are in an array, or span several lines each. */
    EVENTS,
    /**
     * The file has whole operations with the times of their call and return, as porcupine writes
     * them.
     */
    OPERATIONS,
    /** The file has sessions of transactions, as dbcop writes them. */
    SESSIONS,
    /** The file is not JSON, or has no events. */
    NONE
  }

  private static final JsonShape LINES = new JsonShape(Kind.LINES, NO_CONTAINER);
  private static final JsonShape NONE = new JsonShape(Kind.NONE, NO_CONTAINER);

  /**
   * Detects the shape of a file.
   *
   * @param firstBytes the first bytes of the file
   */
  public static JsonShape of(byte[] firstBytes, FieldNames names) {
    List<String> possibleContainers =
        startsWithEvent(firstBytes, names) ? List.of() : CONTAINER_FIELDS;
    Set<String> fields = new HashSet<>();
    long firstObjectLine = 1;
    boolean startsWithArray = false;
    boolean isFirstObjectOnOneLine;
    try (JsonParser json = JsonOpParser.JSON.createParser(ObjectReadContext.empty(), firstBytes)) {
      JsonToken first = json.nextToken();
      startsWithArray = first == JsonToken.START_ARRAY;
      if (startsWithArray) {
        return ofArray(json, NO_CONTAINER, names);
      }
      if (first != JsonToken.START_OBJECT) {
        return NONE;
      }
      firstObjectLine = json.currentTokenLocation().getLineNr();
      for (String name = json.nextName(); name != null; name = json.nextName()) {
        fields.add(name);
        int depth = json.streamReadContext().getNestingDepth();
        boolean hasArray = json.nextToken() == JsonToken.START_ARRAY;
        if (hasArray && possibleContainers.contains(name)) {
          JsonShape arrayShape = ofArray(json, name, names);
          if (arrayShape.kind != Kind.NONE) {
            return arrayShape;
          }
          // Skip the rest of the array.
          while (json.streamReadContext().getNestingDepth() > depth) {
            json.nextToken();
          }
        } else {
          json.skipChildren();
        }
      }
      isFirstObjectOnOneLine = json.currentTokenLocation().getLineNr() == firstObjectLine;
    } catch (UnexpectedEndOfInputException e) {
      // The first object is longer than the given bytes, or the file ends within it.
      isFirstObjectOnOneLine =
          e.getLocation() == null || e.getLocation().getLineNr() <= firstObjectLine;
    } catch (JacksonIOException e) {
      return LINES;
    } catch (JacksonException e) {
      // Only guess the shape here; the chosen reader reports the syntax error later.
      TokenStreamLocation errorLocation = e.getLocation();
      // If a one-line object is not closed, the parser fails at the start of the next line.
      boolean failsAtNextLine =
          errorLocation != null
              && errorLocation.getLineNr() == firstObjectLine + 1
              && errorLocation.getColumnNr() <= 2;
      isFirstObjectOnOneLine =
          errorLocation == null || errorLocation.getLineNr() <= firstObjectLine || failsAtNextLine;
      return isFirstObjectOnOneLine && !startsWithArray
          ? LINES
          : new JsonShape(Kind.EVENTS, NO_CONTAINER);
    }
    Kind kind = isFirstObjectOnOneLine ? Kind.LINES : Kind.EVENTS;
    return new JsonShape(areOfOperations(fields, names) ? Kind.OPERATIONS : kind, NO_CONTAINER);
  }

  /**
   * Whether the first object is an event or operation, rather than a wrapper around the history.
   */
  private static boolean startsWithEvent(byte[] firstBytes, FieldNames names) {
    try (JsonParser json = JsonOpParser.JSON.createParser(ObjectReadContext.empty(), firstBytes)) {
      Set<String> fields = json.nextToken() == JsonToken.START_OBJECT ? readNames(json) : Set.of();
      Map<String, String> standardFieldByName = names.resolveFields(fields);
      long eventFieldCount =
          fields.stream()
              .map(standardFieldByName::get)
              .filter(field -> "process".equals(field) || "f".equals(field) || "type".equals(field))
              .count();
      return eventFieldCount >= 2;
    } catch (JacksonException | IllegalArgumentException e) {
      return false;
    }
  }

  /** The shape of the array at the current token. */
  private static JsonShape ofArray(JsonParser json, String containerField, FieldNames names) {
    JsonToken first = json.nextToken();
    if (first == JsonToken.START_ARRAY) {
      return json.nextToken() == JsonToken.START_OBJECT
          ? new JsonShape(Kind.SESSIONS, containerField)
          : NONE;
    }
    if (first != JsonToken.START_OBJECT) {
      return NONE;
    }
    return new JsonShape(
        areOfOperations(readNames(json), names) ? Kind.OPERATIONS : Kind.EVENTS, containerField);
  }

  /** Reads the field names of the object whose opening brace is the current token. */
  private static Set<String> readNames(JsonParser json) {
    Set<String> fields = new HashSet<>();
    try {
      for (String name = json.nextName(); name != null; name = json.nextName()) {
        fields.add(name);
        json.nextToken();
        json.skipChildren();
      }
    } catch (UnexpectedEndOfInputException e) {
      // The fields so far are enough.
    }
    return fields;
  }

  private static boolean areOfOperations(Set<String> fields, FieldNames names) {
    return names.hasCallTimes(fields) || PorcupineEvents.isEvent(fields, names);
  }
}
