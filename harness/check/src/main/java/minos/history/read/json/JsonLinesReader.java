package minos.history.read.json;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import minos.history.Op;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.event.EventFieldsParser;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.event.MissingEventKind;
import minos.history.read.text.FastScanner;
import minos.history.read.text.LineReader;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/** Reads a history that has one JSON object per line, and tracks the line number for messages. */
public final class JsonLinesReader implements LineReader.LineConsumer {
  /**
   * The length of the longest JSON literal, {@code false}; a truncated line may end within a
   * literal.
   */
  private static final int LITERAL_CHARS_MAX = 5;

  private final HistoryAssembler assembler;
  private final InvalidInputHandler problems;
  private final EventFieldsParser eventParser;
  private final JsonOpParser parser;
  private final FastJsonParser fastParser;
  private final boolean usesDefaultNames;
  private long line;

  /**
   * Whether the first line is an event in the standard form. Uses only the fast parser, because
   * Jackson is slow to initialize.
   */
  public static boolean beginsWithEvent(byte[] firstBytes, FieldNames names) {
    int length = LineReader.findNewline(firstBytes, 0, firstBytes.length);
    return names.customNames().isEmpty()
        && new FastJsonParser(new HistoryAssembler()).parse(firstBytes, 0, length)
            == FastScanner.Outcome.ADDED;
  }

  /** Reads a stream into columns. */
  public static HistoryAssembler load(
      InputStream in, HistoryAssembler assembler, InvalidInputHandler problems, FieldNames names)
      throws IOException, MalformedHistoryException {
    JsonLinesReader reader = new JsonLinesReader(assembler, problems, names);
    LineReader.forEachLine(in, problems.file(), reader);
    reader.finish();
    return assembler;
  }

  private JsonLinesReader(
      HistoryAssembler assembler, InvalidInputHandler problems, FieldNames names) {
    this.assembler = assembler;
    this.problems = problems;
    this.eventParser = new EventFieldsParser(names, assembler.numbering());
    this.parser = new JsonOpParser(eventParser);
    this.fastParser = new FastJsonParser(assembler);
    this.usesDefaultNames = names.customNames().isEmpty();
  }

  private void finish() throws MalformedHistoryException {
    eventParser.hasValueField |= fastParser.hasValueField();
    assembler.noteKeyField(eventParser.hasKeyField || fastParser.hasKeyField());
    eventParser.finish(problems);
  }

  @Override
  public void acceptLine(byte[] bytes, int from, int length)
      throws IOException, MalformedHistoryException {
    line++;
    if (LineReader.isBlank(bytes, from, length)) {
      return;
    }
    FastScanner.Outcome outcome =
        usesDefaultNames
            ? fastParser.parse(bytes, from, length)
            : FastScanner.Outcome.NEEDS_SLOW_PARSER;
    switch (outcome) {
      case ADDED -> {}
      case REJECTED -> problems.reportRejectedEvent(line, /* column= */ 1, assembler);
      case NEEDS_SLOW_PARSER -> parseSlowly(bytes, from, length, /* isUnterminated= */ false);
    }
  }

  @Override
  public void acceptUnterminatedLine(byte[] bytes, int from, int length)
      throws IOException, MalformedHistoryException {
    line++;
    if (!LineReader.isBlank(bytes, from, length)) {
      parseSlowly(bytes, from, length, /* isUnterminated= */ true);
    }
  }

  /** Whether the error is at the end of the line, which suggests truncation. */
  private static boolean isErrorAtEndOfLine(JacksonException e, int length) {
    return e instanceof UnexpectedEndOfInputException
        || (e instanceof StreamReadException
            && e.getLocation() != null
            && e.getLocation().getColumnNr() > length - LITERAL_CHARS_MAX);
  }

  /** Whether the error is only trailing text after a whole event, such as a comma or Ctrl-Z. */
  private static boolean hasTrailingText(JacksonException e, byte firstByte) {
    return firstByte == '{'
        && e.processor() instanceof JsonParser json
        && json.streamReadContext().inRoot();
  }

  private void parseSlowly(byte[] bytes, int from, int length, boolean isUnterminated)
      throws IOException, MalformedHistoryException {
    try {
      eventParser.hasValueField |= fastParser.hasValueField();
      Op op = parser.parse(bytes, from, length);
      problems.addOrReport(line, /* column= */ 1, op, assembler);
    } catch (JacksonException e) {
      boolean failsAtEndOfFile = isUnterminated && isErrorAtEndOfLine(e, length);
      if (failsAtEndOfFile && hasTrailingText(e, bytes[from])) {
        // Strip the trailing text, one byte per retry.
        parseSlowly(bytes, from, length - 1, /* isUnterminated= */ true);
      } else if (failsAtEndOfFile) {
        problems.warnTruncated(line);
      } else {
        reportInvalidJson(problems, line, e, MissingEventKind.of(text(bytes, from, length)));
      }
    } catch (IllegalArgumentException e) {
      problems.report(
          line,
          parser.errorColumn(),
          String.valueOf(e.getMessage()),
          guessMissingEventKind(text(bytes, from, length)));
    }
  }

  /**
   * Guesses which kind of event a skipped line held. Lines without a process, such as log messages,
   * are not events.
   */
  private static MissingEventKind guessMissingEventKind(String line) {
    return line.contains("\"process\"") ? MissingEventKind.of(line) : MissingEventKind.NOTHING;
  }

  private static String text(byte[] bytes, int from, int length) {
    return new String(bytes, from, length, StandardCharsets.UTF_8);
  }

  public static void reportInvalidJson(
      InvalidInputHandler problems, long line, JacksonException e, MissingEventKind lostKind)
      throws MalformedHistoryException {
    long column = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getColumnNr());
    problems.report(
        line,
        column,
        "not JSON, expected one JSON object per line: " + JsonOpParser.describeError(e),
        lostKind);
  }
}
