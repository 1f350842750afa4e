package minos.history.read.jepsen;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.history.Op;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.edn.EdnReader;
import minos.history.read.edn.EdnReader.Word;
import minos.history.read.edn.EdnValueConverter;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.event.MissingEventKind;
import minos.history.read.text.LineReader;
import minos.history.read.text.TextInput;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code history.txt} and {@code jepsen.log} of a Jepsen run: one event per line, such as
 * {@code 3 :invoke :write 4}, with tabs between its parts; a failed operation ends with its error.
 * In a log each event follows a {@link JepsenLogPrefix}, and other lines may stand between them.
 * Any lines may stand before the first event.
 */
public final class JepsenLogReader implements LineReader.LineConsumer {
  private static final Pattern TYPE = Pattern.compile("^\\S+\\s+:(invoke|ok|fail|info)(\\s|$)");
  private static final Pattern LOG_LEVEL =
      Pattern.compile("(^|\\s)(TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\\s");
  private static final String EXPECTED =
      "expected an event, such as \"INFO  jepsen.util - 0 :invoke :read nil\"";

  private static final String UNKNOWN_FORMAT =
      "unknown format; expected JSON lines, EDN of Jepsen or Knossos, a Jepsen log, or CSV"
          + " with columns process, type and f";

  /** An event at the beginning of a line, or after the name of any logger, such as {@code a.b}. */
  private static final Pattern EVENT =
      Pattern.compile(
          "(?m)(?:^|(?<![\\w.-])(?<logger>[a-zA-Z][\\w-]*+\\.[\\w.]++)[ :-]*+)[ \t]*+"
              + "(\\d++|:nemesis)[ \t]+:(invoke|ok|fail|info)[ \t]+:");

  /** The beginning of an event in EDN or JSON. */
  private static final Pattern OTHER_EVENT =
      Pattern.compile("(?m)^[\\[( \t]*(#[\\w.]+ ?)?\\{.*(:process |\"process\")");

  private static final Pattern OWN_LOGGER =
      Pattern.compile("\\sjepsen\\.(core|cli|store|db|os|control)\\b");
  private static final Pattern COMMENT = Pattern.compile("#|;|//");

  private final HistoryAssembler columns = new HistoryAssembler();
  private final EdnValueConverter values = new EdnValueConverter(columns.values());
  private final FastJepsenLogParser plain = new FastJepsenLogParser(columns, values);
  private final InvalidInputHandler problems;
  private final FieldNames names;
  private long line;

  /** The logger of the first event. Others that repeat an event, such as a client, do not count. */
  private byte[] logger = "jepsen.util".getBytes(StandardCharsets.US_ASCII);

  /** The time of the first event that has one. */
  private long begin = JepsenLogPrefix.UNDATED;

  /** Whether lines between the events belong to a log. */
  private boolean isLog;

  /** Whether Jepsen itself has logged a line before the first event. */
  private boolean isOfTestRun;

  /** Whether the last event had the prefix of a log. */
  private boolean hadPrefix;

  /**
   * Whether other text has followed such an event. Events without a prefix are then part of a
   * report, as in the output of a test that failed.
   */
  private boolean isReport;

  private long quoted;

  /** Whether the last event had an error, which may go on over several lines. */
  private boolean hadError;

  /** Whether this is a last line without its newline, after at least one event. */
  private boolean mayBeCutShort;

  /**
   * The first skipped line that is no event; it is reported only if the whole file has no event.
   */
  private long notAnEvent;

  private JepsenLogReader(InvalidInputHandler problems, FieldNames names) {
    this.names = names;
    this.problems = problems;
  }

  public static HistoryAssembler load(
      InputStream in, InvalidInputHandler problems, FieldNames names, List<String> notes)
      throws IOException, MalformedHistoryException {
    JepsenLogReader log = new JepsenLogReader(problems, names);
    LineReader.each(in, problems.file(), log);
    if (log.notAnEvent > 0 && log.columns.isEmpty()) {
      if (!log.isLog) {
        throw new MalformedHistoryException(problems.file(), log.notAnEvent, 1, UNKNOWN_FORMAT);
      }
      if (log.isOfTestRun) {
        problems.warn("Jepsen's test ended before its first operation; this log may say why");
      } else {
        problems.report(log.notAnEvent, 1, EXPECTED, MissingEventKind.NOTHING);
      }
    }
    if (log.quoted > 0) {
      problems.warn(
          "%,d events without the prefix of the log were taken for a report, and left out"
              .formatted(log.quoted));
    }
    log.values.addNote(notes);
    return log.columns;
  }

  /** Whether the first event in a text is one of such a log. */
  public static boolean hasFirstEvent(String text) {
    Matcher other = OTHER_EVENT.matcher(text);
    return EVENT.matcher(text).region(0, other.find() ? other.start() : text.length()).find();
  }

  @Override
  public void last(byte[] bytes, int from, int length)
      throws IOException, MalformedHistoryException {
    mayBeCutShort = !columns.isEmpty();
    long before = columns.numbering().nextIndex();
    whole(bytes, from, length);
    if (mayBeCutShort
        && columns.numbering().nextIndex() > before
        && !isClosed(bytes[from + length - 1])) {
      problems.mayBeCutShort(line);
    }
  }

  /** Whether a value that ends with this character is complete. */
  private static boolean isClosed(byte last) {
    return last == ']' || last == '}' || last == ')' || last == '"';
  }

  @Override
  public void whole(byte[] bytes, int start, int all)
      throws IOException, MalformedHistoryException {
    line++;
    if (LineReader.isBlank(bytes, start, all)) {
      return;
    }
    int from = start;
    while (bytes[from] == ' ' || bytes[from] == '\t') {
      from++;
    }
    int length = all - (from - start);
    if (isBeforeEvents()) {
      Matcher event = EVENT.matcher(new String(bytes, from, length, StandardCharsets.UTF_8));
      if (event.find() && event.group("logger") != null) {
        logger = event.group("logger").getBytes(StandardCharsets.US_ASCII);
      }
    }
    JepsenLogPrefix prefix = JepsenLogPrefix.of(bytes, from, length, logger);
    isLog |= prefix.length() > 0 && (prefix.nanos() != JepsenLogPrefix.UNDATED || notAnEvent > 0);
    if (isReport && prefix.length() == 0) {
      quoted +=
          EVENT.matcher(new String(bytes, from, length, StandardCharsets.UTF_8)).find() ? 1 : 0;
      return;
    }
    long before = columns.numbering().nextIndex();
    parse(bytes, from, length, prefix);
    boolean isEvent = columns.numbering().nextIndex() > before;
    hadPrefix = isEvent ? prefix.length() > 0 : hadPrefix;
    isReport = !isEvent && hadPrefix && isLog;
  }

  private boolean isBeforeEvents() {
    return columns.isEmpty() && !columns.hasEarlyCompletions();
  }

  private void parse(byte[] bytes, int from, int length, JepsenLogPrefix prefix)
      throws IOException, MalformedHistoryException {
    if (!names.theirs().isEmpty()) {
      readSlowly(bytes, from, length, prefix);
      return;
    }
    switch (plain.parse(bytes, from + prefix.length(), length - prefix.length(), time(prefix))) {
      case ADDED -> hadError = false;
      case OUT_OF_PLACE -> problems.reportOutOfOrder(line, 1, columns);
      case NOT_PLAIN -> readSlowly(bytes, from, length, prefix);
    }
  }

  private void readSlowly(byte[] bytes, int from, int length, JepsenLogPrefix prefix)
      throws IOException, MalformedHistoryException {
    String text =
        new String(bytes, from + prefix.length(), length - prefix.length(), StandardCharsets.UTF_8);
    if (TYPE.matcher(text).find()) {
      event(bytes, from, length, prefix, text);
      return;
    }
    String whole = new String(bytes, from, length, StandardCharsets.UTF_8);
    isLog |= (prefix.length() == 0 || columns.isEmpty()) && LOG_LEVEL.matcher(whole).find();
    isOfTestRun |= isBeforeEvents() && OWN_LOGGER.matcher(whole).find();
    // A log begins with the map of the test, where :nemesis is a key.
    boolean isOfTestMap =
        isBeforeEvents() && prefix.length() == 0 && (isLog || !text.matches("\\S+\\s+:\\w.*"));
    boolean belongs =
        !isOfTestMap && (text.startsWith(":nemesis") || text.matches("\\d+\\s+:\\w.*"));
    quoted += isLog && EVENT.matcher(text).find() ? 1 : 0;
    if (belongs || !(isLog || hadError || isBeforeEvents() || COMMENT.matcher(text).lookingAt())) {
      malformed(new MalformedHistoryException(problems.file(), line, 1, EXPECTED), text);
    } else if (notAnEvent == 0) {
      notAnEvent = line;
    }
  }

  private void malformed(MalformedHistoryException malformed, String text)
      throws MalformedHistoryException {
    if (mayBeCutShort) {
      problems.cutShort(line);
    } else {
      problems.report(malformed, MissingEventKind.of(text));
    }
  }

  private void event(byte[] bytes, int from, int length, JepsenLogPrefix prefix, String text)
      throws IOException, MalformedHistoryException {
    TextInput in =
        new TextInput(
            bytes,
            from + prefix.length(),
            length - prefix.length(),
            problems.file(),
            line,
            1L + new String(bytes, from, prefix.length(), StandardCharsets.UTF_8).length());
    Op op;
    try {
      op = op(in, prefix);
    } catch (MalformedHistoryException e) {
      malformed(e, text);
      return;
    }
    hadError = op.extra().containsKey("error");
    problems.addOrReport(line, 1, op, columns);
  }

  private Op op(TextInput in, JepsenLogPrefix prefix)
      throws IOException, MalformedHistoryException {
    EdnReader edn = new EdnReader(in);
    Object by = edn.form();
    Op.Type type = type(edn.form());
    if (!edn.more()) {
      throw malformed(1, EXPECTED);
    }
    long column = in.column();
    Object f = form(edn, column);
    int process = process(by);
    if (process != Op.NEMESIS && (!(f instanceof Word) || !edn.more())) {
      throw malformed(1, EXPECTED);
    }
    column = in.column();
    if (process == Op.NEMESIS) {
      return op(prefix, process, type, f, nemesisValue(in.rest().strip()), null);
    }
    Object value = value(edn, type, column);
    column = in.column();
    String rest = in.rest();
    boolean isError = type != Op.Type.INVOKE && (type != Op.Type.OK || rest.startsWith("\t"));
    if (!rest.isBlank() && !isError) {
      throw malformed(
          column + rest.length() - rest.stripLeading().length(),
          "more than one value, expected the end of the line");
    }
    return op(prefix, process, type, f, value, rest.isBlank() ? null : rest.strip());
  }

  private Op op(
      JepsenLogPrefix prefix,
      int process,
      Op.Type type,
      @Nullable Object f,
      @Nullable Object value,
      @Nullable String error) {
    return new Op(
        columns.numbering().nextIndex(),
        time(prefix),
        process,
        type,
        f instanceof Word word
            ? names.operation(word.name()).orElse(word.name())
            : String.valueOf(values.loose(f)),
        null,
        value,
        error == null ? Map.of() : Map.of("error", error));
  }

  /**
   * The value of a client's operation. If there is no result, Jepsen may have logged the reason as
   * a keyword instead.
   */
  private @Nullable Object value(EdnReader edn, Op.Type type, long column)
      throws IOException, MalformedHistoryException {
    Object form = form(edn, column);
    boolean hasResult = type == Op.Type.INVOKE || type == Op.Type.OK;
    if (!hasResult && (form instanceof Word || form instanceof EdnReader.NoValue)) {
      return null;
    }
    try {
      return values.exact(form);
    } catch (IllegalArgumentException e) {
      throw malformed(column, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Parses the value of a fault, which may be of any kind; returns the text itself if it is not
   * EDN.
   */
  private @Nullable Object nemesisValue(String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    EdnReader edn = new EdnReader(new TextInput(bytes, 0, bytes.length, problems.file(), line, 1));
    try {
      return edn.more() ? values.loose(edn.form()) : null;
    } catch (MalformedHistoryException e) {
      return text;
    }
  }

  private @Nullable Object form(EdnReader edn, long column)
      throws IOException, MalformedHistoryException {
    try {
      return edn.form();
    } catch (MalformedHistoryException.LimitExceeded e) {
      throw e;
    } catch (MalformedHistoryException e) {
      throw malformed(column, "expected a number, a string, a keyword or a list of them");
    }
  }

  private long time(JepsenLogPrefix prefix) {
    if (prefix.nanos() == JepsenLogPrefix.UNDATED) {
      return columns.numbering().nextTime();
    }
    begin = begin == JepsenLogPrefix.UNDATED ? prefix.nanos() : begin;
    return columns.numbering().timeFrom(Math.max(0, prefix.nanos() - begin));
  }

  private Op.Type type(@Nullable Object form) throws MalformedHistoryException {
    String word = form instanceof Word keyword ? keyword.name() : "";
    return FieldNames.USUAL.type(word).orElseThrow(() -> malformed(1, EXPECTED));
  }

  private int process(@Nullable Object form) throws MalformedHistoryException {
    if (new Word("nemesis").equals(form)) {
      return Op.NEMESIS;
    }
    if (form instanceof Long number && number >= 0 && number <= Integer.MAX_VALUE) {
      return number.intValue();
    }
    throw malformed(1, EXPECTED);
  }

  private MalformedHistoryException malformed(long column, String what) {
    return new MalformedHistoryException(problems.file(), line, column, what);
  }
}
