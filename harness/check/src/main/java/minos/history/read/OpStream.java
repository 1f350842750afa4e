package minos.history.read;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import minos.history.Op;
import minos.history.WellFormednessCheck;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.event.EventFieldsParser;
import minos.history.read.event.EventNumbering;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.event.MissingEventKind;
import minos.history.read.event.TimeFields;
import minos.history.read.json.JsonLinesReader;
import minos.history.read.json.JsonOpParser;
import minos.history.read.text.LineReader;
import tools.jackson.core.JacksonException;

/**
 * Streams ops from a JSON lines history that is still being written. Does not store the history.
 */
public final class OpStream {
  private final BufferedInputStream in;
  private final InvalidInputHandler problems;
  private final EventNumbering numbering = new EventNumbering();
  private final JsonOpParser parser =
      new JsonOpParser(new EventFieldsParser(FieldNames.DEFAULT, numbering));
  private final WellFormednessCheck wellFormed = new WellFormednessCheck();
  private final TimeFields timeFields = new TimeFields();
  private long line;

  /**
   * Opens the stream.
   *
   * @param name the file name for messages
   */
  public OpStream(InputStream in, String name) throws IOException {
    this.in = HistoryReader.decompressToUtf8(in);
    problems = new InvalidInputHandler(name, /* lenient= */ false);
  }

  /**
   * Waits for the next op; empty at the end of the history, or if the last line is truncated.
   *
   * @throws MalformedHistoryException if the line is not an op, or contradicts earlier ops
   */
  public Optional<Op> next() throws IOException, MalformedHistoryException {
    byte[] bytes;
    boolean reachedEndOfStream;
    do {
      ByteArrayOutputStream buffer = new ByteArrayOutputStream();
      int nextByte = in.read();
      for (; nextByte >= 0 && nextByte != '\n'; nextByte = in.read()) {
        buffer.write(nextByte);
      }
      bytes = buffer.toByteArray();
      reachedEndOfStream = nextByte < 0;
      line++;
    } while (!reachedEndOfStream && LineReader.isBlank(bytes, 0, bytes.length));
    return LineReader.isBlank(bytes, 0, bytes.length)
        ? Optional.empty()
        : parseLine(bytes, reachedEndOfStream);
  }

  /** Whether some op has an earlier time than an op before it. */
  public boolean hasTimeGoneBack() {
    return numbering.hasTimes() ? numbering.hasTimeGoneBack() : !timeFields.outOfOrder().isEmpty();
  }

  /** Describes what was skipped and why. */
  public List<String> warnings() {
    return problems.warnings();
  }

  private Optional<Op> parseLine(byte[] bytes, boolean reachedEndOfStream)
      throws IOException, MalformedHistoryException {
    try {
      Op op = parser.parse(bytes, 0, bytes.length);
      numbering.advanceTo(op.index(), op.time());
      if (!numbering.hasTimes()) {
        timeFields.add(op);
      }
      Optional<String> problem = wellFormed.checkNext(op);
      if (problem.isPresent()) {
        problems.report(line, /* column= */ 1, problem.get(), MissingEventKind.UNREADABLE);
      }
      return Optional.of(op);
    } catch (JacksonException e) {
      if (reachedEndOfStream) {
        problems.warnTruncated(line);
      } else {
        JsonLinesReader.reportInvalidJson(problems, line, e, MissingEventKind.UNREADABLE);
      }
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      problems.report(
          line, parser.errorColumn(), String.valueOf(e.getMessage()), MissingEventKind.UNREADABLE);
      return Optional.empty();
    }
  }
}
