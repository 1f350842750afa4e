package minos.history.read;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import minos.history.Columns;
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
  private static final int HTML_PEEK_BYTES = 100;

  private HistoryReader() {}

  /**
   * The content of a file.
   *
   * @param warnings what was skipped and why, as {@code file:line: what}; only a truncated last
   *     line is ever skipped
   */
  public record ReadResult(History history, List<String> warnings) {}

  /**
   * Reads JSON lines that Minos wrote, without converting values.
   *
   * @param fileName the file name for messages
   */
  public static ReadResult readMinosHistory(InputStream in, String fileName)
      throws IOException, MalformedHistoryException {
    InvalidInputHandler problems = new InvalidInputHandler(fileName, /* lenient= */ false);
    HistoryAssembler assembler =
        JsonLinesReader.load(in, new HistoryAssembler(), problems, FieldNames.DEFAULT);
    History history =
        EventOrder.apply(assembler, problems, FieldNames.DEFAULT, new ArrayList<>())
            .builder()
            .columns()
            .history();
    return new ReadResult(history, problems.warnings());
  }

  /**
   * Reads a file into a list of operations, rather than into the more compact columns.
   *
   * @throws HistoryTooLongException if it does not fit in memory
   */
  public static History read(Path file) throws IOException, MalformedHistoryException {
    return read(file, FieldNames.DEFAULT);
  }

  public static History read(Path file, FieldNames names)
      throws IOException, MalformedHistoryException {
    LoadedHistory loaded = load(file, /* lenient= */ false, names);
    try {
      return loaded.columns().history();
    } catch (OutOfMemoryError e) {
      throw new HistoryTooLongException(file.toString(), e);
    }
  }

  /** Reads a file into columns. */
  public static LoadedHistory load(Path file) throws IOException, MalformedHistoryException {
    return load(file, /* lenient= */ false, FieldNames.DEFAULT);
  }

  /**
   * Reads a file into columns.
   *
   * @param lenient whether to skip malformed lines
   * @param names the field names, for JSON and CSV
   */
  public static LoadedHistory load(Path file, boolean lenient, FieldNames names)
      throws IOException, MalformedHistoryException {
    try (InputStream in =
        MemoryLimitedInputStream.wrapIfLarge(
            Files.newInputStream(file), file.toString(), Files.size(file))) {
      return Files.isRegularFile(file)
          ? load(in, file.toString(), lenient, names, other -> load(file, lenient, other))
          : load(in, file.toString(), lenient, names);
    }
  }

  /**
   * Reads a stream to its end into columns, without closing it.
   *
   * @param fileName the file name for messages
   * @param lenient whether to skip malformed lines
   * @param names the field names, for JSON and CSV
   */
  public static LoadedHistory load(
      InputStream in, String fileName, boolean lenient, FieldNames names)
      throws IOException, MalformedHistoryException {
    RereadableInputStream stream = new RereadableInputStream(in);
    return load(
        stream, fileName, lenient, names, other -> load(stream.again(), fileName, lenient, other));
  }

  private static LoadedHistory load(
      InputStream in,
      String fileName,
      boolean lenient,
      FieldNames names,
      LoadedHistory.Source source)
      throws IOException, MalformedHistoryException {
    try {
      Set<String> matched = new HashSet<>();
      FieldNames recording = names.recordingMatches(matched);
      InvalidInputHandler problems = new InvalidInputHandler(fileName, lenient);
      List<String> notes = new ArrayList<>();
      HistoryAssembler assembler =
          parse(decompressToUtf8(in), new HistoryAssembler(), problems, recording, notes);
      Columns columns = HistoryPostProcessor.process(assembler, problems, recording, notes);
      LoadedHistory loaded = LoadedHistory.of(columns, problems, notes, names, source);
      return loaded.columns().size() == 0
          ? loaded
          : loaded.withWarnings(checkCustomNames(names, matched, fileName));
    } catch (ZipException e) {
      throw malformedFile(fileName, "damaged gzip: " + e.getMessage());
    } catch (EOFException e) {
      throw malformedFile(fileName, "damaged gzip: unexpected end");
    } catch (OutOfMemoryError e) {
      throw new HistoryTooLongException(fileName, e);
    }
  }

  /**
   * Refuses a mapped field that no record has. A mapped word gets only a warning, since a history
   * may happen to have no failure, or no operation of some kind.
   */
  private static List<String> checkCustomNames(
      FieldNames names, Set<String> matched, String fileName) throws MalformedHistoryException {
    List<String> warnings = new ArrayList<>();
    for (Map.Entry<String, String> mapping : new TreeMap<>(names.customNames()).entrySet()) {
      String name = mapping.getValue();
      if (matched.contains(name) || name.equals(FieldNames.NONE)) {
        continue;
      }
      if (FieldNames.isField(mapping.getKey())) {
        throw malformedFile(
            fileName,
            "--fields %s: Minos read no field \"%s\" in any record; correct or remove it"
                .formatted(mapping, name));
      }
      warnings.add("%s: --fields %s: no record has \"%s\"".formatted(fileName, mapping, name));
    }
    return warnings;
  }

  private static MalformedHistoryException malformedFile(String fileName, String problem) {
    return new MalformedHistoryException(fileName, /* line= */ 1, /* column= */ 1, problem);
  }

  /** Decompresses the stream if needed, and converts it to UTF-8 without a byte-order mark. */
  static BufferedInputStream decompressToUtf8(InputStream in) throws IOException {
    BufferedInputStream raw = new BufferedInputStream(in, PEEK_BYTES);
    byte[] magic = peek(raw, 2);
    boolean isGzip = magic.length == 2 && magic[0] == (byte) 0x1f && magic[1] == (byte) 0x8b;
    return Utf16ToUtf8Converter.toUtf8WithoutBom(
        isGzip ? new BufferedInputStream(new GZIPInputStream(raw), PEEK_BYTES) : raw);
  }

  /** Returns the events: in {@code events}, if the format has one after the other. */
  static HistoryAssembler parse(
      BufferedInputStream text,
      HistoryAssembler events,
      InvalidInputHandler problems,
      FieldNames names,
      List<String> notes)
      throws IOException, MalformedHistoryException {
    byte[] rawHead = peek(text, PEEK_BYTES);
    if (JsonLinesReader.beginsWithEvent(rawHead, names)) {
      return JsonLinesReader.load(text, events, problems, names);
    }
    if (JepsenRunFolder.isBinary(rawHead, problems.file())) {
      throw malformedFile(
          problems.file(),
          "Minos cannot read Jepsen's binary format; check the history.edn, history.txt or"
              + " jepsen.log beside it, or their folder");
    }
    if (DbcopBinaryReader.matchesFormat(rawHead)) {
      return DbcopBinaryReader.load(text, problems);
    }
    if (CobraLogReader.matchesFormat(rawHead)) {
      return CobraLogReader.load(text, problems);
    }
    BufferedInputStream in =
        NewlineConverter.hasOnlyCarriageReturns(rawHead)
            ? new BufferedInputStream(new NewlineConverter(text), PEEK_BYTES)
            : text;
    byte[] head = peek(in, PEEK_BYTES);
    if (JsonLogConverter.isJsonLog(head)) {
      return JepsenLogReader.load(new JsonLogConverter(in), problems, names, notes);
    }
    if (SessionTextReader.matchesFormat(head)) {
      return SessionTextReader.load(in, problems);
    }
    if (isHtml(head)) {
      return JsonDocumentReader.readPorcupinePage(in, problems, names);
    }
    Optional<CsvHeader> csvHeader = CsvHeader.find(head, names);
    HistoryFormat format = csvHeader.isPresent() ? HistoryFormat.CSV : detectFormat(head);
    return switch (format) {
      case JSON_LINES -> loadJson(in, JsonShape.of(head, names), events, problems, names);
      case EDN, KV -> EdnHistoryReader.load(in, events, problems, names, notes);
      case JEPSEN_LOG -> JepsenLogReader.load(in, problems, names, notes);
      case CSV -> CsvHistoryReader.load(in, csvHeader.orElseThrow(), events, problems, names);
    };
  }

  private static boolean isHtml(byte[] head) {
    int length = Math.min(head.length, HTML_PEEK_BYTES);
    String start = new String(head, 0, length, StandardCharsets.ISO_8859_1);
    return start.stripLeading().matches("(?is)<(!doctype )?html.*");
  }

  private static HistoryAssembler loadJson(
      InputStream in,
      JsonShape shape,
      HistoryAssembler events,
      InvalidInputHandler problems,
      FieldNames names)
      throws IOException, MalformedHistoryException {
    return switch (shape.kind()) {
      case LINES, NONE -> JsonLinesReader.load(in, events, problems, names);
      case EVENTS -> JsonDocumentReader.readEvents(in, shape, problems, names);
      case OPERATIONS -> JsonDocumentReader.readOperations(in, shape, problems, names);
      case SESSIONS -> JsonDocumentReader.readSessions(in, shape, problems);
    };
  }

  /**
   * Detects the format by the first non-blank character. Input that is neither JSON nor EDN counts
   * as a log, since a log may begin with anything.
   */
  private static HistoryFormat detectFormat(byte[] head) {
    int at = 0;
    while (at < head.length && (isBlank(head[at]) || head[at] == ',')) { // a comma is blank in EDN
      at++;
    }
    if (at == head.length) {
      return head.length == 0 ? HistoryFormat.JSON_LINES : HistoryFormat.EDN;
    }
    char first = (char) head[at];
    if ((first == '{' && isJsonObject(head, at + 1))
        || (first == '[' && isJsonArray(head, at + 1))) {
      return HistoryFormat.JSON_LINES;
    }
    boolean beginsLikeEdn = "{[(;#".indexOf(first) >= 0;
    boolean isEdn =
        beginsLikeEdn
            && !JepsenLogReader.isLogFormat(new String(head, StandardCharsets.ISO_8859_1));
    return isEdn ? HistoryFormat.EDN : HistoryFormat.JEPSEN_LOG;
  }

  /** Whether a byte is a space or a control character; bytes outside of ASCII are negative. */
  private static boolean isBlank(byte b) {
    return b >= 0 && b <= ' ';
  }

  /** Whether the text after an opening brace looks like JSON rather than EDN. */
  private static boolean isJsonObject(byte[] head, int from) {
    int at = from;
    while (at < head.length && isBlank(head[at])) {
      at++;
    }
    return at == head.length || head[at] == '"' || head[at] == '}';
  }

  /**
   * Whether the file starts with an array of JSON objects, possibly nested once. An empty array is
   * treated as EDN.
   */
  private static boolean isJsonArray(byte[] head, int from) {
    int at = from;
    int innerBrackets = 0;
    while (at < head.length && (isBlank(head[at]) || head[at] == '[')) {
      innerBrackets += head[at] == '[' ? 1 : 0;
      at++;
    }
    return innerBrackets <= 1
        && at + 1 < head.length
        && head[at] == '{'
        && isJsonObject(head, at + 1);
  }

  static byte[] peek(BufferedInputStream in, int bytes) throws IOException {
    in.mark(bytes);
    byte[] head = in.readNBytes(bytes);
    in.reset();
    return head;
  }

  /**
   * Replaces CR with LF in files with CR-only line endings, which some Mac programs still write.
   */
  private static final class NewlineConverter extends FilterInputStream {
    NewlineConverter(InputStream in) {
      super(in);
    }

    /** Whether the first bytes of a file contain a CR but no LF. */
    static boolean hasOnlyCarriageReturns(byte[] head) {
      boolean hasCr = false;
      for (byte c : head) {
        if (c == '\n') {
          return false;
        }
        hasCr |= c == '\r';
      }
      return hasCr;
    }

    @Override
    public int read() throws IOException {
      int c = super.read();
      return c == '\r' ? '\n' : c;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      int read = super.read(bytes, from, length);
      for (int i = from; i < from + read; i++) {
        bytes[i] = bytes[i] == '\r' ? (byte) '\n' : bytes[i];
      }
      return read;
    }
  }

  /**
   * Keeps what a pipe has delivered, in case the history is ambiguous and must be read again. A
   * longer copy would slow down the check of every long history.
   */
  private static final class RereadableInputStream extends InputStream {
    private static final int BYTES_MAX = 32 << 20;

    private final InputStream in;
    private final List<byte[]> chunks = new ArrayList<>();
    private long size;

    RereadableInputStream(InputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      int count = in.read(bytes, from, length);
      size += Math.max(0, count);
      if (size > BYTES_MAX) {
        chunks.clear();
      } else if (count > 0) {
        chunks.add(Arrays.copyOfRange(bytes, from, from + count));
      }
      return count;
    }

    @Override
    public int available() throws IOException {
      return in.available();
    }

    /** The bytes so far, from the beginning. */
    InputStream again() throws IOException {
      if (size > BYTES_MAX) {
        throw new IOException("the stream is too long to be read twice");
      }
      return new SequenceInputStream(
          Collections.enumeration(chunks.stream().map(ByteArrayInputStream::new).toList()));
    }
  }
}
