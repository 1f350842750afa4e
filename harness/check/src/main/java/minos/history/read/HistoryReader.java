package minos.history.read;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import minos.history.History;
import minos.history.format.FieldNames;
import minos.history.format.HistoryFormat;
import minos.history.format.HistoryTooLongException;
import minos.history.format.MalformedHistoryException;
import minos.history.read.csv.CsvHeader;
import minos.history.read.csv.CsvHistoryReader;
import minos.history.read.edn.EdnHistoryReader;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.jepsen.JepsenLogReader;
import minos.history.read.jepsen.JepsenRunFolder;
import minos.history.read.jepsen.JsonLogConverter;
import minos.history.read.json.JsonDocumentReader;
import minos.history.read.json.JsonLinesReader;
import minos.history.read.json.JsonShape;
import minos.history.read.session.CobraLogReader;
import minos.history.read.session.DbcopBinaryReader;
import minos.history.read.session.SessionTextReader;

/**
 * Reads histories in every {@link HistoryFormat}; detects the format from the content, not from the
 * file name. Files may be compressed with gzip. An empty file is an empty history.
 */
public final class HistoryReader {
  private static final int PEEK_BYTES = 1 << 16;
  private static final int HEAD_BYTES = 100;

  private HistoryReader() {}

  /**
   * The content of a file.
   *
   * @param warnings what was skipped and why, as {@code file:line: what}; only a truncated last
   *     line ever is
   */
  public record Reading(History history, List<String> warnings) {}

  /**
   * Reads JSON lines that Minos wrote: converts no value.
   *
   * @param name for messages
   */
  public static Reading readOwn(InputStream in, String name)
      throws IOException, MalformedHistoryException {
    InvalidInputHandler problems = new InvalidInputHandler(name, false);
    HistoryAssembler columns = JsonLinesReader.load(in, problems, FieldNames.USUAL);
    History history = HistoryPostProcessor.asRecorded(columns, problems).history();
    return new Reading(history, problems.warnings());
  }

  /**
   * Reads a file as ops.
   *
   * @throws HistoryTooLongException if it does not fit in memory
   */
  public static History read(Path file) throws IOException, MalformedHistoryException {
    return read(file, FieldNames.USUAL);
  }

  public static History read(Path file, FieldNames names)
      throws IOException, MalformedHistoryException {
    LoadedHistory loaded = load(file, false, names);
    try {
      return loaded.columns().history();
    } catch (OutOfMemoryError e) {
      throw new HistoryTooLongException(file.toString(), e);
    }
  }

  /** Reads a file into columns. */
  public static LoadedHistory load(Path file) throws IOException, MalformedHistoryException {
    return load(file, false, FieldNames.USUAL);
  }

  /**
   * Reads a file into columns.
   *
   * @param lenient whether to skip malformed lines
   * @param names of the fields, for JSON and CSV
   */
  public static LoadedHistory load(Path file, boolean lenient, FieldNames names)
      throws IOException, MalformedHistoryException {
    try (InputStream in =
        MemoryLimitedInputStream.of(
            Files.newInputStream(file), file.toString(), Files.size(file))) {
      return load(in, file.toString(), lenient, names);
    }
  }

  /**
   * Reads a stream to its end into columns, without closing it.
   *
   * @param name for messages
   * @param lenient whether to skip malformed lines
   * @param names of the fields, for JSON and CSV
   */
  public static LoadedHistory load(InputStream in, String name, boolean lenient, FieldNames names)
      throws IOException, MalformedHistoryException {
    try {
      return loadPlain(plain(in), new InvalidInputHandler(name, lenient), names);
    } catch (ZipException e) {
      throw new MalformedHistoryException(name, 1, 1, "damaged gzip: " + e.getMessage());
    } catch (EOFException e) {
      throw new MalformedHistoryException(name, 1, 1, "damaged gzip: unexpected end");
    } catch (OutOfMemoryError e) {
      throw new HistoryTooLongException(name, e);
    }
  }

  /** Decompresses the stream if needed, and converts it to UTF-8 without a byte-order mark. */
  static BufferedInputStream plain(InputStream in) throws IOException {
    BufferedInputStream raw = new BufferedInputStream(in, PEEK_BYTES);
    byte[] magic = peek(raw, 2);
    boolean zipped = magic.length == 2 && magic[0] == (byte) 0x1f && magic[1] == (byte) 0x8b;
    return Utf16ToUtf8Converter.withoutMark(
        zipped ? new BufferedInputStream(new GZIPInputStream(raw), PEEK_BYTES) : raw);
  }

  private static LoadedHistory loadPlain(
      BufferedInputStream text, InvalidInputHandler problems, FieldNames names)
      throws IOException, MalformedHistoryException {
    byte[] raw = peek(text, PEEK_BYTES);
    if (JsonLinesReader.beginsWithEvent(raw, names)) {
      return loaded(
          JsonLinesReader.load(text, problems, names), problems, names, new ArrayList<>());
    }
    if (JepsenRunFolder.isBinary(raw, problems.file())) {
      throw new MalformedHistoryException(
          problems.file(),
          1,
          1,
          "Minos cannot read Jepsen's binary format; check the history.edn, history.txt or"
              + " jepsen.log beside it, or their folder");
    }
    if (DbcopBinaryReader.isFormat(raw)) {
      return loaded(DbcopBinaryReader.load(text, problems), problems, names, List.of());
    }
    if (CobraLogReader.isFormat(raw)) {
      return loaded(CobraLogReader.load(text, problems), problems, names, List.of());
    }
    BufferedInputStream in =
        NewlineConverter.areReturns(raw)
            ? new BufferedInputStream(new NewlineConverter(text), PEEK_BYTES)
            : text;
    byte[] begin = peek(in, PEEK_BYTES);
    List<String> notes = new ArrayList<>();
    if (JsonLogConverter.isFormat(begin)) {
      return loaded(
          JepsenLogReader.load(new JsonLogConverter(in), problems, names, notes),
          problems,
          names,
          notes);
    }
    if (SessionTextReader.isFormat(begin)) {
      return loaded(SessionTextReader.load(in, problems), problems, names, notes);
    }
    if (new String(begin, 0, Math.min(begin.length, HEAD_BYTES), StandardCharsets.ISO_8859_1)
        .stripLeading()
        .matches("(?is)<(!doctype )?html.*")) {
      return loaded(JsonDocumentReader.page(in, problems, names), problems, names, notes);
    }
    Optional<CsvHeader> table = CsvHeader.find(begin, names);
    HistoryFormat format = table.isPresent() ? HistoryFormat.CSV : format(begin);
    HistoryAssembler columns =
        switch (format) {
          case JSON_LINES -> loadJson(in, JsonShape.of(begin, names), problems, names);
          case EDN, KV -> EdnHistoryReader.load(in, problems, names, notes);
          case JEPSEN_LOG -> JepsenLogReader.load(in, problems, names, notes);
          case CSV -> CsvHistoryReader.load(in, table.orElseThrow(), problems, names);
        };
    return loaded(columns, problems, names, notes);
  }

  private static LoadedHistory loaded(
      HistoryAssembler columns,
      InvalidInputHandler problems,
      FieldNames names,
      List<String> notes) {
    return new LoadedHistory(
        HistoryPostProcessor.of(columns, problems, names, notes),
        problems.warnings(),
        problems.skipped(),
        problems.omissions(),
        List.copyOf(notes));
  }

  private static HistoryAssembler loadJson(
      InputStream in, JsonShape shape, InvalidInputHandler problems, FieldNames names)
      throws IOException, MalformedHistoryException {
    return switch (shape.kind()) {
      case LINES, NONE -> JsonLinesReader.load(in, problems, names);
      case EVENTS -> JsonDocumentReader.events(in, shape, problems, names);
      case OPERATIONS -> JsonDocumentReader.operations(in, shape, problems, names);
      case SESSIONS -> JsonDocumentReader.sessions(in, shape, problems);
    };
  }

  /**
   * Detects the format by the first character that is not blank. A log may begin with anything, so
   * all that is neither JSON nor EDN is read as one.
   */
  private static HistoryFormat format(byte[] begin) {
    int at = 0;
    while (at < begin.length && (begin[at] <= ' ' || begin[at] == ',') && begin[at] >= 0) {
      at++;
    }
    if (at == begin.length) {
      return begin.length == 0 ? HistoryFormat.JSON_LINES : HistoryFormat.EDN;
    }
    char first = (char) begin[at];
    if ((first == '{' && isJson(begin, at + 1)) || (first == '[' && isArray(begin, at + 1))) {
      return HistoryFormat.JSON_LINES;
    }
    return "{[(;#".indexOf(first) < 0
            || JepsenLogReader.hasFirstEvent(new String(begin, StandardCharsets.ISO_8859_1))
        ? HistoryFormat.JEPSEN_LOG
        : HistoryFormat.EDN;
  }

  /** Whether an object begins as in JSON: with a quoted name, not a keyword. */
  private static boolean isJson(byte[] begin, int after) {
    int at = after;
    while (at < begin.length && begin[at] <= ' ' && begin[at] >= 0) {
      at++;
    }
    return at == begin.length || begin[at] == '"' || begin[at] == '}';
  }

  /**
   * Whether the file is an array of JSON objects, or of arrays of them. An empty array is also
   * valid EDN.
   */
  private static boolean isArray(byte[] begin, int after) {
    int at = after;
    int nested = 0;
    while (at < begin.length && (begin[at] <= ' ' || begin[at] == '[') && begin[at] >= 0) {
      nested += begin[at] == '[' ? 1 : 0;
      at++;
    }
    return nested <= 1 && at + 1 < begin.length && begin[at] == '{' && isJson(begin, at + 1);
  }

  private static byte[] peek(BufferedInputStream in, int bytes) throws IOException {
    in.mark(bytes);
    byte[] begin = in.readNBytes(bytes);
    in.reset();
    return begin;
  }
}
