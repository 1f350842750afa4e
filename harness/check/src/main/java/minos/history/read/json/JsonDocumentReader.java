package minos.history.read.json;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import minos.history.Op;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.event.EventFieldsParser;
import minos.history.read.event.EventFieldsParser.MalformedFieldException;
import minos.history.read.event.EventNumbering;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.event.MissingEventKind;
import minos.history.read.operation.OperationRecordParser;
import minos.history.read.operation.PorcupineEvents;
import minos.history.read.operation.PorcupinePage;
import minos.history.read.session.SessionHistoryBuilder;
import minos.history.read.session.SessionJsonReader;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/**
 * Reads JSON files that do not have one event per line: arrays of objects, multi-line objects, or a
 * wrapper object with the history in one field. An {@link ElementReader} interprets the objects.
 */
public final class JsonDocumentReader {
  private final InvalidInputHandler problems;
  private final ElementReader elementReader;
  private long elementCount;

  /** Receives the elements of a document. */
  interface ElementReader {
    /**
     * Reads one element.
     *
     * @param json a parser at the start of the element
     * @throws IllegalArgumentException if the element has an unexpected form
     */
    void read(JsonParser json) throws IOException, MalformedHistoryException;
  }

  JsonDocumentReader(InvalidInputHandler problems, ElementReader elementReader) {
    this.problems = problems;
    this.elementReader = elementReader;
  }

  /** Reads one event per JSON object. */
  public static HistoryAssembler readEvents(
      InputStream in, JsonShape shape, InvalidInputHandler problems, FieldNames names)
      throws IOException, MalformedHistoryException {
    HistoryAssembler assembler = new HistoryAssembler();
    EventFieldsParser eventParser = new EventFieldsParser(names, assembler.numbering());
    JsonOpParser parser = new JsonOpParser(eventParser);
    ElementReader eventReader =
        json -> {
          TokenStreamLocation location = json.currentTokenLocation();
          Op op = eventParser.toOp(parser.parseObject(json));
          problems.addOrReport(location.getLineNr(), location.getColumnNr(), op, assembler);
        };
    new JsonDocumentReader(problems, eventReader).read(in, shape.containerField());
    assembler.noteKeyField(eventParser.hasKeyField);
    eventParser.finish(problems);
    return assembler;
  }

  /** Reads one whole operation per JSON object. */
  public static HistoryAssembler readOperations(
      InputStream in, JsonShape shape, InvalidInputHandler problems, FieldNames names)
      throws IOException, MalformedHistoryException {

    OperationRecordParser recordParser = new OperationRecordParser(names);

    readRecords(in, shape, problems, names, recordParser::add);
    return recordParser.finish(problems);
  }

  /** Passes on each JSON object; a call and a return of porcupine become one. */
  public static void readRecords(
      InputStream in,
      JsonShape shape,
      InvalidInputHandler problems,
      FieldNames names,
      Consumer<Map<String, @Nullable Object>> records)
      throws IOException, MalformedHistoryException {
    JsonOpParser parser = new JsonOpParser(new EventFieldsParser(names, new EventNumbering()));
    PorcupineEvents events = new PorcupineEvents(records);
    ElementReader recordReader =
        json -> {
          Map<String, @Nullable Object> record = parser.parseObject(json);
          if (PorcupineEvents.isEvent(record.keySet(), names)) {
            events.add(record);
          } else {
            records.accept(record);
          }
        };
    new JsonDocumentReader(problems, recordReader).read(in, shape.containerField());
    try {
      events.finish();
    } catch (IllegalArgumentException e) {
      problems.report(
          /* line= */ 1,
          /* column= */ 1,
          "in a call without a return, " + e.getMessage(),
          MissingEventKind.INVOCATION);
    }
  }

  /** Reads the operations from porcupine's HTML visualization. */
  public static HistoryAssembler readPorcupinePage(
      InputStream in, InvalidInputHandler problems, FieldNames names)
      throws IOException, MalformedHistoryException {
    String page = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    int start =
        PorcupinePage.dataStart(page)
            .orElseThrow(() ->
                new MalformedHistoryException(
                    problems.file(),
                    /* line= */ 1,
                    /* column= */ 1,
                    "HTML page contains no history; only porcupine visualizations are supported"));
    long line = 1 + page.substring(0, start).chars().filter(c -> c == '\n').count();

    OperationRecordParser recordParser = new OperationRecordParser(names.onlyKeyAndOutcomes());
    try (JsonParser json =
        JsonOpParser.JSON.createParser(ObjectReadContext.empty(), page.substring(start))) {
      json.nextToken();
      PorcupinePage.records(
              JsonOpParser.parseValue(json), word -> names.operationName(word).orElse(word))
          .forEach(recordParser::add);
    } catch (JacksonException e) {
      throw new MalformedHistoryException(
          problems.file(),
          line,
          /* column= */ 1,
          "the page's data is not valid JSON: " + JsonOpParser.describeError(e));
    } catch (IllegalArgumentException e) {
      throw new MalformedHistoryException(
          problems.file(), line, /* column= */ 1, String.valueOf(e.getMessage()));
    }
    return recordParser.finish(problems);
  }

  /** Reads one session (the transactions of one client) per JSON array. */
  public static HistoryAssembler readSessions(
      InputStream in, JsonShape shape, InvalidInputHandler problems)
      throws IOException, MalformedHistoryException {
    SessionHistoryBuilder transactions = new SessionHistoryBuilder();
    SessionJsonReader sessions = new SessionJsonReader(transactions);
    new JsonDocumentReader(problems, json -> sessions.add(JsonOpParser.parseValue(json)))
        .read(in, shape.containerField());
    transactions.treatZeroAsInitial();
    return transactions.build();
  }

  /**
   * Reads all elements.
   *
   * @param containerField the field of the outermost object that contains the elements; empty if
   *     there is none
   */
  void read(InputStream in, String containerField) throws IOException, MalformedHistoryException {
    try (JsonParser json = JsonOpParser.JSON.createParser(ObjectReadContext.empty(), in)) {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        if (token == JsonToken.START_OBJECT && !containerField.isEmpty()) {
          readContainerField(json, containerField);
        } else if (token == JsonToken.START_ARRAY) {
          readArray(json);
        } else {
          readElement(json);
        }
      }
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (UnexpectedEndOfInputException e) {
      String message = "the file ends too early; its last event is skipped if it is incomplete";
      problems.reportUnexpectedEof(malformed(e, message), /* hasEvents= */ elementCount > 0);
    } catch (JacksonException e) {
      problems.report(
          malformed(e, "not JSON: " + JsonOpParser.describeError(e)), MissingEventKind.UNREADABLE);
    }
  }

  private MalformedHistoryException malformed(JacksonException e, String message) {
    TokenStreamLocation location = e.getLocation();
    return new MalformedHistoryException(
        problems.file(),
        location == null ? 1 : location.getLineNr(),
        location == null ? 1 : Math.max(1, location.getColumnNr()),
        message);
  }

  private void readContainerField(JsonParser json, String containerField)
      throws IOException, MalformedHistoryException {
    for (String name = json.nextName(); name != null; name = json.nextName()) {
      if (json.nextToken() == JsonToken.START_ARRAY && name.equals(containerField)) {
        readArray(json);
      } else {
        json.skipChildren();
      }
    }
  }

  private void readArray(JsonParser json) throws IOException, MalformedHistoryException {
    while (json.nextToken() != JsonToken.END_ARRAY) {
      readElement(json);
    }
  }

  private void readElement(JsonParser json) throws IOException, MalformedHistoryException {
    TokenStreamLocation location = json.currentTokenLocation();
    int depth = json.streamReadContext().getNestingDepth();
    boolean isObjectOrArray = json.currentToken().isStructStart();
    try {
      if (!isObjectOrArray) {
        throw new IllegalArgumentException("expected an object with the fields of an event");
      }
      elementReader.read(json);
      elementCount++;
    } catch (IllegalArgumentException e) {
      // The kind of event that the history may lack if this element is skipped.
      MissingEventKind lostKind =
          e instanceof MalformedFieldException
              ? MissingEventKind.UNREADABLE
              : MissingEventKind.INVOCATION;
      problems.report(
          location.getLineNr(), location.getColumnNr(), String.valueOf(e.getMessage()), lostKind);
      // Skip the rest of the rejected element.
      while (isObjectOrArray && json.streamReadContext().getNestingDepth() >= depth) {
        json.nextToken();
      }
    }
  }
}
