package minos.history.read.edn;

import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import minos.history.IndependentTuples;
import minos.history.Op;
import minos.history.format.CsvSyntax;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.edn.EdnReader.Word;
import minos.history.read.event.EventNumbering;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.event.MissingEventKind;
import minos.history.read.text.FastScanner.Outcome;
import minos.history.read.text.TextExcerpt;
import minos.history.read.text.TextInput;
import org.jspecify.annotations.Nullable;

/**
 * Reads the EDN histories of Jepsen, Knossos and porcupine's tests. Each op is a map such as {@code
 * {:process 0, :type :invoke, :f :write, :value 3}}, optionally tagged or with extra keys. The maps
 * may be wrapped in a vector or list. Keywords become strings.
 */
public final class EdnHistoryReader {

  /** An unfinished last event of this length or more is malformed rather than truncated. */
  private static final int TRUNCATED_CHARS_MAX = 1000;

  private static final List<String> STANDARD_FIELDS = CsvSyntax.COLUMNS;

  private final TextInput in;
  private final EdnReader edn;
  private final InvalidInputHandler problems;
  private final FieldNames names;
  private final HistoryAssembler assembler;
  private final EdnValueConverter converter;
  private final FastEdnParser fastParser;

  /** Whether transactions lack {@code :f}, as in Elle's examples. */
  private boolean hasTransactionsWithoutF;

  private EdnHistoryReader(
      InputStream in, HistoryAssembler assembler, InvalidInputHandler problems, FieldNames names) {
    this.names = names;
    this.in = new TextInput(in, problems.file());
    this.edn = new EdnReader(this.in);
    this.problems = problems;
    this.assembler = assembler;
    this.converter = new EdnValueConverter(assembler.values());
    this.fastParser = new FastEdnParser(assembler, converter);
  }

  /**
   * Reads a whole history.
   *
   * @param notes receives a description of each conversion
   */
  public static HistoryAssembler load(
      InputStream in,
      HistoryAssembler assembler,
      InvalidInputHandler problems,
      FieldNames names,
      List<String> notes)
      throws IOException, MalformedHistoryException {
    EdnHistoryReader reader = new EdnHistoryReader(in, assembler, problems, names);
    reader.readAll();
    reader.converter.addKeywordNote(notes);
    return reader.assembler;
  }

  private void readAll() throws IOException, MalformedHistoryException {
    char closingBracket = edn.tryOpenSequence();
    if (closingBracket == EdnReader.NO_BRACKET) {
      while (skipToNextForm()) {
        readOp();
      }
      return;
    }
    while (!tryCloseVector(closingBracket)) {
      readOp();
    }
    if (skipToNextForm()) {
      problems.report(
          in.malformed("the file continues after the vector of operations"),
          MissingEventKind.UNREADABLE);
    }
  }

  /**
   * Consumes the closing bracket if it is next, and returns whether the vector has ended. Reports
   * an error if the file ends first.
   */
  private boolean tryCloseVector(char closingBracket)
      throws IOException, MalformedHistoryException {
    if (!skipToNextForm()) {
      problems.reportUnexpectedEof(
          in.malformed("the file ends, expected " + closingBracket),
          /* hasEvents= */ !assembler.isEmpty());
      return true;
    }
    return edn.tryClose(closingBracket);
  }

  private void readOp() throws IOException, MalformedHistoryException {
    long line = in.line();
    long column = in.column();
    Outcome outcome =
        names.customNames().isEmpty() ? fastParser.parse(in) : Outcome.NEEDS_SLOW_PARSER;
    switch (outcome) {
      case ADDED -> assembler.noteKeyField(fastParser.hasKey());
      case REJECTED -> problems.reportRejectedEvent(line, column, assembler);
      case NEEDS_SLOW_PARSER -> {
        Object form;
        try {
          form = edn.readForm();
        } catch (MalformedHistoryException e) {
          if (isEventTruncated(line, column)) {
            problems.warnTruncated(line);
          } else {
            recoverFrom(e);
          }
          return;
        }
        add(form, line, column);
      }
    }
  }

  /**
   * Whether the last event was cut off, for example because its writer was killed. An unclosed
   * quote or bracket also makes the parser reach the end of the file, but much further from the
   * event's start.
   */
  private boolean isEventTruncated(long line, long column) throws IOException {
    return in.peek() == TextInput.END
        && !assembler.isEmpty()
        && in.line() == line
        && in.column() - column < TRUNCATED_CHARS_MAX;
  }

  private void recoverFrom(MalformedHistoryException malformed)
      throws IOException, MalformedHistoryException {
    problems.report(malformed, MissingEventKind.UNREADABLE);
    edn.resetDepth();
    in.skipToLikelyForm();
  }

  private boolean skipToNextForm() throws IOException, MalformedHistoryException {
    while (true) {
      try {
        return edn.skipToNextForm();
      } catch (MalformedHistoryException e) {
        recoverFrom(e);
      }
    }
  }

  /** Adds an op, or reports why it is invalid. */
  private void add(@Nullable Object form, long line, long column) throws MalformedHistoryException {
    try {
      if (!(form instanceof Map<?, ?> map)) {
        throw new IllegalArgumentException(
            "expected an operation, such as {:process 0, :type :invoke, :f :read, :value nil}");
      }
      problems.addOrReport(line, column, toOp(withStandardNames(map)), assembler);
    } catch (EdnValueConverter.UnsupportedValue e) {
      problems.report(e.form.line(), e.form.column(), e.form.problem(), missingEventKind(form));
    } catch (IllegalArgumentException e) {
      problems.report(line, column, String.valueOf(e.getMessage()), missingEventKind(form));
    }
  }

  private Map<?, ?> withStandardNames(Map<?, ?> map) {
    if (names.customNames().isEmpty()) {
      return map;
    }
    Map<Object, @Nullable Object> renamed = new LinkedHashMap<>(map);
    // Added last, since a standard name may also be another field's custom name, as in f=type.
    Map<Object, @Nullable Object> standardFields = new LinkedHashMap<>();
    for (String field : STANDARD_FIELDS) {
      String customName = names.customNames().get(field);
      if (customName != null && map.containsKey(new Word(customName))) {
        standardFields.put(new Word(field), map.get(new Word(customName)));
        renamed.remove(new Word(customName));
        names.onMatch().accept(customName);
      } else if (FieldNames.NONE.equals(customName)) {
        renamed.remove(new Word(field));
      }
    }
    renamed.putAll(standardFields);
    return renamed;
  }

  /** Which kind of event the history loses if this invalid form is skipped. */
  private MissingEventKind missingEventKind(@Nullable Object form) {
    Map<?, ?> map = form instanceof Map<?, ?> fields ? withStandardNames(fields) : Map.of();
    if (!map.containsKey(new Word("process"))) {
      return MissingEventKind.NOTHING;
    }
    try {
      return MissingEventKind.of(type(map.get(new Word("type"))));
    } catch (IllegalArgumentException e) {
      return MissingEventKind.UNREADABLE;
    }
  }

  private Op toOp(Map<?, ?> map) {
    int process = parseProcess(requireField(map, "process"));
    Op.Type type = type(requireField(map, "type"));
    boolean isClientOp = process != Op.NEMESIS;
    Map<String, Object> extra = new TreeMap<>();
    map.forEach((key, value) -> {
      String name = key instanceof Word word ? word.name() : String.valueOf(key);
      boolean isStandardField = STANDARD_FIELDS.contains(name);
      Object converted = isStandardField ? null : converter.convertLeniently(value);
      if (converted != null) {
        extra.put(name, converted);
      }
    });
    Word keyField = new Word("key");
    assembler.noteKeyField(map.containsKey(keyField));
    Object value = map.get(new Word("value"));
    Object converted =
        isClientOp && !isErrorObject(type, value)
            ? converter.convertStrictly(value)
            : converter.convertLeniently(value);
    return new Op(
        index(map.get(new Word("index"))),
        assembler.numbering().clampTime(time(map.get(new Word("time")))),
        process,
        type,
        operationName(map, converted),
        isClientOp
            ? converter.convertStrictly(map.get(keyField))
            : converter.convertLeniently(map.get(keyField)),
        converted,
        extra);
  }

  /** Whether the value of a fail or info op is an object, such as an exception. */
  private static boolean isErrorObject(Op.Type type, @Nullable Object value) {
    return value instanceof EdnReader.UnsupportedForm
        && (type == Op.Type.FAIL || type == Op.Type.INFO);
  }

  /** Returns {@code :f}, which defaults to "txn" for transactions. */
  private String operationName(Map<?, ?> map, @Nullable Object value) {
    if (!map.containsKey(new Word("f")) && impliesTransaction(value)) {
      hasTransactionsWithoutF = true;
      return "txn";
    }
    return operationName(requireField(map, "f"));
  }

  private boolean impliesTransaction(@Nullable Object value) {
    return IndependentTuples.isTransaction(value) || (value == null && hasTransactionsWithoutF);
  }

  private static @Nullable Object requireField(Map<?, ?> map, String name) {
    Word key = new Word(name);
    if (!map.containsKey(key)) {
      throw new IllegalArgumentException("key :" + name + " is missing");
    }
    return map.get(key);
  }

  private long index(@Nullable Object value) {
    return isMissing(value) ? assembler.numbering().nextIndex() : nonNegative("index", value);
  }

  private long time(@Nullable Object value) {
    if (isMissing(value)) {
      return EventNumbering.NO_TIME;
    }
    return names.customNames().containsKey("time")
        ? assembler.numbering().parseTime(converter.convertLeniently(value))
        : nonNegative("time", value);
  }

  /** Knossos and jepsen.history write -1 for an index or a time that is missing. */
  private static boolean isMissing(@Nullable Object value) {
    return value == null || value.equals(-1L);
  }

  private static long nonNegative(String name, @Nullable Object value) {
    if (value instanceof Long number && number >= 0) {
      return number;
    }
    throw unexpected(name, value, "a non-negative integer");
  }

  private static int parseProcess(@Nullable Object value) {
    if (value instanceof Word word && word.name().equals("nemesis")) {
      return Op.NEMESIS;
    }
    if (value instanceof Long number && number >= 0 && number <= Integer.MAX_VALUE) {
      return number.intValue();
    }
    throw unexpected("process", value, "a non-negative integer or :nemesis");
  }

  private Op.Type type(@Nullable Object value) {
    String name = value instanceof Word word ? word.name() : String.valueOf(value);
    if (names.customNames().containsValue(name)) {
      Optional<Op.Type> customType = names.parseType(name);
      if (customType.isPresent()) {
        return customType.get();
      }
    }
    return switch (name) {
      case "invoke", "ok", "fail", "info" -> Op.Type.valueOf(name.toUpperCase(Locale.ROOT));
      default -> throw unexpected("type", value, ":invoke, :ok, :fail or :info");
    };
  }

  private String operationName(@Nullable Object value) {
    return names
        .operationName(value instanceof Word word ? word.name() : value)
        .orElseThrow(() -> unexpected("f", value, "the name of an operation, such as :read"));
  }

  private static IllegalArgumentException unexpected(
      String name, @Nullable Object value, String expected) {
    String actual = value instanceof Word word ? ":" + word.name() : Objects.toString(value, "nil");
    return new IllegalArgumentException(
        "key :" + name + " is " + TextExcerpt.of(actual) + ", expected " + expected);
  }
}
