package minos.history.read.edn;

import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
 * Reads histories from EDN, as Jepsen, Knossos and porcupine's tests write them: maps {@code
 * {:process 0, :type :invoke, :f :write, :value 3}} with any further keys, one after another or in
 * a vector or list, with or without a tag. Keywords become strings.
 */
public final class EdnHistoryReader {

  /**
   * An unfinished event at the end of a file counts as truncated only if it has fewer characters
   * than this.
   */
  private static final int CUT_SHORT_MAX = 1000;

  private final TextInput in;
  private final EdnReader edn;
  private final InvalidInputHandler problems;
  private final FieldNames names;
  private final HistoryAssembler columns = new HistoryAssembler();
  private final EdnValueConverter values = new EdnValueConverter(columns.values());
  private final FastEdnParser plain = new FastEdnParser(columns, values);

  /** Whether transactions have no name, as in the examples of Elle. */
  private boolean hasNamelessTransactions;

  private EdnHistoryReader(InputStream in, InvalidInputHandler problems, FieldNames names) {
    this.names = names;
    this.in = new TextInput(in, problems.file());
    this.edn = new EdnReader(this.in);
    this.problems = problems;
  }

  /**
   * @param notes receives what was converted, in words
   */
  public static HistoryAssembler load(
      InputStream in, InvalidInputHandler problems, FieldNames names, List<String> notes)
      throws IOException, MalformedHistoryException {
    EdnHistoryReader history = new EdnHistoryReader(in, problems, names);
    history.readAll();
    history.values.addNote(notes);
    return history.columns;
  }

  private void readAll() throws IOException, MalformedHistoryException {
    char close = edn.enter();
    if (close == 0) {
      while (more()) {
        readOne();
      }
      return;
    }
    while (!isLeft(close)) {
      readOne();
    }
    if (more()) {
      problems.report(
          in.malformed("the file continues after the vector of operations"),
          MissingEventKind.UNREADABLE);
    }
  }

  /** Whether the vector ends; if the file ends first, that is an error. */
  private boolean isLeft(char close) throws IOException, MalformedHistoryException {
    if (!more()) {
      problems.endsEarly(in.malformed("the file ends, expected " + close), !columns.isEmpty());
      return true;
    }
    return edn.leave(close);
  }

  private void readOne() throws IOException, MalformedHistoryException {
    long line = in.line();
    long column = in.column();
    Outcome outcome = names.theirs().isEmpty() ? plain.parse(in) : Outcome.NOT_PLAIN;
    switch (outcome) {
      case ADDED -> columns.noteKeys(plain.hasKey());
      case OUT_OF_PLACE -> problems.reportOutOfOrder(line, column, columns);
      case NOT_PLAIN -> {
        Object form;
        try {
          form = edn.form();
        } catch (MalformedHistoryException e) {
          if (isLastCutShort(line, column)) {
            problems.cutShort(line);
          } else {
            goOnAfter(e);
          }
          return;
        }
        add(form, line, column);
      }
    }
  }

  /**
   * Whether the file ends within an event because its writer was killed. A missing quote or bracket
   * also leads to the end, but from farther away.
   */
  private boolean isLastCutShort(long line, long column) throws IOException {
    return in.peek() == TextInput.END
        && !columns.isEmpty()
        && in.line() == line
        && in.column() - column < CUT_SHORT_MAX;
  }

  private void goOnAfter(MalformedHistoryException malformed)
      throws IOException, MalformedHistoryException {
    problems.report(malformed, MissingEventKind.UNREADABLE);
    edn.surface();
    in.skipToLikelyForm();
  }

  private boolean more() throws IOException, MalformedHistoryException {
    while (true) {
      try {
        return edn.more();
      } catch (MalformedHistoryException e) {
        goOnAfter(e);
      }
    }
  }

  /** Adds an op; errors in it are reported at its beginning. */
  private void add(@Nullable Object form, long line, long column) throws MalformedHistoryException {
    try {
      if (!(form instanceof Map<?, ?> map)) {
        throw new IllegalArgumentException(
            "expected an operation, such as {:process 0, :type :invoke, :f :read, :value nil}");
      }
      problems.addOrReport(line, column, op(withUsualNames(map)), columns);
    } catch (EdnValueConverter.NoSuchValue e) {
      problems.report(e.form.line(), e.form.column(), e.form.problem(), omission(form));
    } catch (IllegalArgumentException e) {
      problems.report(line, column, String.valueOf(e.getMessage()), omission(form));
    }
  }

  private Map<?, ?> withUsualNames(Map<?, ?> map) {
    if (names.theirs().isEmpty()) {
      return map;
    }
    Map<Object, @Nullable Object> usual = new LinkedHashMap<>(map);
    for (String part : CsvSyntax.COLUMNS) {
      String theirs = names.theirs().get(part);
      if (theirs != null && map.containsKey(new Word(theirs))) {
        usual.put(new Word(part), usual.remove(new Word(theirs)));
      }
    }
    return usual;
  }

  private static MissingEventKind omission(@Nullable Object form) {
    if (!(form instanceof Map<?, ?> map) || !map.containsKey(new Word("process"))) {
      return MissingEventKind.NOTHING;
    }
    try {
      return MissingEventKind.of(type(map.get(new Word("type"))));
    } catch (IllegalArgumentException e) {
      return MissingEventKind.UNREADABLE;
    }
  }

  private Op op(Map<?, ?> map) {
    int process = process(field(map, "process"));
    Op.Type type = type(field(map, "type"));
    boolean exact = process != Op.NEMESIS;
    Map<String, Object> extra = new TreeMap<>();
    map.forEach((key, value) -> {
      String name = key instanceof Word word ? word.name() : String.valueOf(key);
      Object plain = CsvSyntax.COLUMNS.contains(name) ? null : values.loose(value);
      if (plain != null) {
        extra.put(name, plain);
      }
    });
    Word key = new Word("key");
    columns.noteKeys(map.containsKey(key));
    Object value = map.get(new Word("value"));
    Object plain = exact && !isExcuse(type, value) ? values.exact(value) : values.loose(value);
    return new Op(
        index(map.get(new Word("index"))),
        columns.numbering().timeFrom(time(map.get(new Word("time")))),
        process,
        type,
        f(map, plain),
        exact ? values.exact(map.get(key)) : values.loose(map.get(key)),
        plain,
        extra);
  }

  /** Whether an operation without a result has an object instead, such as an exception. */
  private static boolean isExcuse(Op.Type type, @Nullable Object value) {
    return value instanceof EdnReader.NoValue && (type == Op.Type.FAIL || type == Op.Type.INFO);
  }

  /** The name of the operation; transactions need none. */
  private String f(Map<?, ?> map, @Nullable Object value) {
    if (!map.containsKey(new Word("f"))
        && (IndependentTuples.isTransaction(value) || (value == null && hasNamelessTransactions))) {
      hasNamelessTransactions = true;
      return "txn";
    }
    return f(field(map, "f"));
  }

  private static @Nullable Object field(Map<?, ?> map, String name) {
    Word key = new Word(name);
    if (!map.containsKey(key)) {
      throw new IllegalArgumentException("key :" + name + " is missing");
    }
    return map.get(key);
  }

  private long index(@Nullable Object value) {
    return isNone(value) ? columns.numbering().nextIndex() : natural("index", value);
  }

  private static long time(@Nullable Object value) {
    return isNone(value) ? EventNumbering.UNTOLD : natural("time", value);
  }

  /** Knossos and jepsen.history write -1 for an index or a time that is missing. */
  private static boolean isNone(@Nullable Object value) {
    return value == null || value.equals(-1L);
  }

  private static long natural(String name, @Nullable Object value) {
    if (value instanceof Long number && number >= 0) {
      return number;
    }
    throw unexpected(name, value, "a non-negative integer");
  }

  private static int process(@Nullable Object value) {
    if (value instanceof Word word && word.name().equals("nemesis")) {
      return Op.NEMESIS;
    }
    if (value instanceof Long number && number >= 0 && number <= Integer.MAX_VALUE) {
      return number.intValue();
    }
    throw unexpected("process", value, "a non-negative integer or :nemesis");
  }

  private static Op.Type type(@Nullable Object value) {
    String name = value instanceof Word word ? word.name() : String.valueOf(value);
    return switch (name) {
      case "invoke", "ok", "fail", "info" -> Op.Type.valueOf(name.toUpperCase(Locale.ROOT));
      default -> throw unexpected("type", value, ":invoke, :ok, :fail or :info");
    };
  }

  private String f(@Nullable Object value) {
    return names
        .operation(value instanceof Word word ? word.name() : value)
        .orElseThrow(() -> unexpected("f", value, "the name of an operation, such as :read"));
  }

  private static IllegalArgumentException unexpected(
      String name, @Nullable Object value, String expected) {
    String found =
        value instanceof Word word ? ":" + word.name() : value == null ? "nil" : value.toString();
    return new IllegalArgumentException(
        "key :" + name + " is " + TextExcerpt.of(found) + ", expected " + expected);
  }
}
