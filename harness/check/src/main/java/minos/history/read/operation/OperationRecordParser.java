package minos.history.read.operation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import minos.history.Op;
import minos.history.format.FieldNames;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.operation.OperationHistoryBuilder.Exchange;
import minos.history.read.operation.OperationHistoryBuilder.Recorded;
import minos.history.read.text.TextExcerpt;
import org.jspecify.annotations.Nullable;

/**
 * Converts records with a start and an end time to operations, such as porcupine's {@code
 * {"ClientId": 1, "Input": {...}, "Call": 10, "Output": {...}, "Return": 20}}. What input and
 * output hold is up to the recorder: fields with the usual names, or the requests of etcd's tests.
 */
public final class OperationRecordParser {
  /** The names of the two arguments of a compare-and-set, if each has a field. */
  private static final List<List<String>> SWAPS =
      List.of(
          List.of("old", "new"),
          List.of("from", "to"),
          List.of("expected", "new"),
          List.of("expected", "value"),
          List.of("old", "value"),
          List.of("oldvalue", "newvalue"),
          List.of("arg1", "arg2"));

  /** The errors that answer a read of a key that does not exist; not "leader not found". */
  private static final Pattern ABSENT =
      Pattern.compile("(?i)(err)?(no ?(such)? ?key|(key)? ?not ?found)");

  /** The errors that answer a put with a version. */
  private static final Set<String> VERSION_ANSWERS =
      Set.of("", "ErrNoKey", "ErrVersion", "ErrMaybe");

  private final FieldNames names;
  private final OperationHistoryBuilder records;
  private final Map<String, Integer> processes = new HashMap<>();
  private final EtcdRequestTranslator etcd = new EtcdRequestTranslator();
  private final TimestampParser times = new TimestampParser();

  /** By name, the operations besides cas whose output has {@code ok} as false. */
  private final Map<String, List<Integer>> unconfirmed = new TreeMap<>();

  /** The names of the operations of which some output has {@code ok} as true. */
  private final Set<String> confirmed = new HashSet<>();

  private long errors;
  private String firstError = "";

  public OperationRecordParser(FieldNames names, OperationHistoryBuilder records) {
    this.names = names;
    this.records = records;
    if (names.isForOwnModel()) {
      records.keepProcesses();
    }
  }

  /** Settles the outcomes that depend on other records, and reports how outputs were read. */
  public void finish(InvalidInputHandler problems) {
    unconfirmed.forEach((f, operations) -> {
      // Where the recorder sets the flag for some, false may mean failed, timed out or not found.
      boolean isSet = confirmed.contains(f);
      if (isSet) {
        operations.forEach(records::doubt);
      }
      problems.warn(
          "\"ok\" is false in %s output of %s, which fails only a cas; %s"
              .formatted(
                  isSet ? "some" : "every",
                  f,
                  isSet ? "their outcome counts as unknown" : "they count as successful"));
    });
    int unordered = records.unorderedTies();
    if (unordered > 0) {
      problems.warn(
          "%,d operations begin at the very time at which the previous one of their client ends, and count as concurrent with it, since other clients have such operations at that time, too; record finer times"
              .formatted(unordered));
    }
    if (errors > 0) {
      problems.warn(
          "the outcome of operations with an error counts as unknown (%,d, the first: %s)"
              .formatted(errors, TextExcerpt.of(firstError)));
    }
    if (etcd.earlierReads() > 0) {
      problems.warn(
          "%,d reads of an earlier revision: only the current revision in their results is checked"
              .formatted(etcd.earlierReads()));
    }
  }

  /**
   * Adds the operation of a record.
   *
   * @throws IllegalArgumentException if it has none; says what was expected
   */
  public void add(Map<String, @Nullable Object> record) {
    Map<String, @Nullable Object> further = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    Map<String, @Nullable Object> parts = parts(record, further);
    int process = process(parts.get("process"));
    Object returned = isMissing(parts.get("return")) ? null : parts.get("return");
    if (times.becomeSeconds(parts.get("call"), returned)) {
      scaleTimes();
    }
    long call = time("call", parts.get("call"));
    long end = returned == null ? call : time("return", returned);
    if (!EtcdRequestTranslator.isRequest(parts.get("input"))) {
      Op.Type type = type(parts.get("type"), returned != null);
      Exchange said = exchange(name(parts.get("f"), record), parts, further, type);
      records.add(
          new Recorded(
              process, parts.get("key"), said, call, end, RecordedOutput.withoutZeros(further)));
      return;
    }
    etcd.operation(parts.get("input"), parts.get("output"))
        .map(said ->
            returned == null
                ? new Exchange(said.f(), said.argument(), said.result(), Op.Type.INFO)
                : said)
        .ifPresent(said -> records.add(new Recorded(process, null, said, call, end, Map.of())));
  }

  private String name(@Nullable Object f, Map<String, @Nullable Object> record) {
    return names
        .operation(f)
        .orElseThrow(() ->
            new IllegalArgumentException(
                f instanceof Number
                    ? "the operation is the number %s; say what the numbers mean, for example with --fields get=0,put=1"
                        .formatted(f)
                    : "no field contains the name of the operation, such as \"read\"; name it with --fields f=NAME (the record has %s)"
                        .formatted(String.join(", ", record.keySet()))));
  }

  /**
   * Interprets input and output.
   *
   * @param further loses the fields that are used, and receives the unused ones of the output
   * @param recorded the outcome according to the record's type and times
   */
  private Exchange exchange(
      String f,
      Map<String, @Nullable Object> parts,
      Map<String, @Nullable Object> further,
      Op.Type recorded) {
    Map<String, @Nullable Object> beside = new TreeMap<>(further);
    beside.keySet().removeIf(name -> !RecordedOutput.isOutcome(name));
    further.keySet().removeIf(RecordedOutput::isOutcome);
    boolean hasWholeInput = names.isForOwnModel() && hasFurtherFields(parts.get("input"), further);
    RecordedOutput output = RecordedOutput.of(parts.get("output"), beside);
    Object argument = argument(f, parts.get("value"), further);
    Object result =
        parts.containsKey("result")
            ? parts.get("result")
            : parts.containsKey("output") ? output.result() : argument;
    Op.Type type = recorded == Op.Type.OK && output.isUnknown() ? Op.Type.INFO : recorded;
    boolean hasVersion =
        further.containsKey("version")
            && (f.equals("put") || f.equals("get"))
            && parts.get("output") instanceof Map<?, ?> fields
            && fields.keySet().stream()
                .anyMatch(name -> "err".equalsIgnoreCase(String.valueOf(name)));
    Object expected = hasVersion ? further.remove("version") : null;
    further.putAll(output.further());
    boolean isAnswer =
        hasVersion
            ? VERSION_ANSWERS.contains(output.error())
            : output.error().isEmpty()
                || (ABSENT.matcher(output.error()).matches()
                    && (f.equals("get") || f.equals("read")));
    if (type == Op.Type.OK && !isAnswer) {
      firstError = errors++ == 0 ? output.error() : firstError;
      type = Op.Type.INFO;
    }
    if (names.isForOwnModel()) {
      if (parts.get("input") instanceof Map<?, ?> input) {
        input.keySet().forEach(name -> further.remove(String.valueOf(name)));
      }
      output.further().keySet().forEach(further::remove);
      return new Exchange(
          f,
          hasWholeInput ? parts.get("input") : argument,
          wholeResult(parts, beside, result),
          type);
    }
    if (hasVersion) {
      Object found = Objects.requireNonNullElse(further.remove("version"), 0);
      return f.equals("put")
          ? new Exchange(
              f,
              Arrays.asList(expected, argument),
              output.error().isEmpty() ? "OK" : output.error(),
              type)
          : new Exchange(f, null, Arrays.asList(found, result), type);
    }
    if (f.equals("cas")) {
      boolean isRefused = !output.flag().orElse(!Boolean.FALSE.equals(result));
      return new Exchange(
          f, argument, argument, type == Op.Type.OK && isRefused ? Op.Type.FAIL : type);
    }
    if (type == Op.Type.OK && output.flag().isPresent()) {
      if (output.flag().get()) {
        confirmed.add(f);
      } else {
        unconfirmed.computeIfAbsent(f, unused -> new ArrayList<>()).add(records.size());
      }
    }
    return new Exchange(f, argument, result, type);
  }

  private static boolean hasFurtherFields(
      @Nullable Object input, Map<String, @Nullable Object> further) {
    return input instanceof Map<?, ?> fields
        && fields.keySet().stream().map(String::valueOf).anyMatch(further::containsKey);
  }

  /**
   * The output as it was recorded, with a flag such as {@code ok} that stands beside it; only the
   * value if that is all.
   *
   * @param plain the result for built-in models
   */
  private static @Nullable Object wholeResult(
      Map<String, @Nullable Object> parts,
      Map<String, @Nullable Object> beside,
      @Nullable Object plain) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    if (!parts.containsKey("result") && parts.get("output") instanceof Map<?, ?> output) {
      put(output, fields);
    } else {
      fields.put("value", plain);
    }
    beside.forEach((name, value) -> {
      if (RecordedOutput.isFlag(name)) {
        fields.putIfAbsent(name, value);
      }
    });
    return fields.size() > 1 ? fields : fields.isEmpty() ? null : fields.values().iterator().next();
  }

  /** The argument; that of a compare-and-set may be in two fields. */
  private static @Nullable Object argument(
      String f, @Nullable Object value, Map<String, @Nullable Object> further) {
    if (!f.equals("cas")) {
      return value == null ? further.remove("arg1") : value;
    }
    for (List<String> both : value instanceof List ? List.<List<String>>of() : SWAPS) {
      boolean isValue = both.getLast().equals("value");
      if (further.containsKey(both.getFirst())
          && (isValue || further.containsKey(both.getLast()))) {
        return Arrays.asList(
            further.remove(both.getFirst()), isValue ? value : further.remove(both.getLast()));
      }
    }
    return value;
  }

  private Op.Type type(@Nullable Object word, boolean hasEnd) {
    if (word == null) {
      return hasEnd ? Op.Type.OK : Op.Type.INFO;
    }
    return names
        .type(word)
        .filter(type -> type != Op.Type.INVOKE)
        .map(type -> hasEnd ? type : Op.Type.INFO)
        .orElseThrow(() ->
            new IllegalArgumentException(
                ("the outcome is %s, expected \"ok\", \"fail\" or \"info\"; say which of them it"
                        + " means, for example with --fields ok=%s")
                    .formatted(TextExcerpt.ofJson(word), word)));
  }

  private void scaleTimes() {
    try {
      records.scaleTimes(TimestampParser.NANOS_PER_SECOND);
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException(
          "this time has a fraction, so it is in seconds, but those before it are in nanoseconds",
          e);
    }
  }

  /** Whether there is no time, or the end of time, with which recorders say that none came. */
  private static boolean isMissing(@Nullable Object time) {
    return time == null
        || (time instanceof String text && (text.isBlank() || text.equals("" + Long.MAX_VALUE)))
        || (time instanceof Number number
            && number.doubleValue() >= OperationHistoryBuilder.END_OF_TIME);
  }

  private long time(String part, @Nullable Object value) {
    return times
        .nanos(value)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the time of the %s is %s, expected a whole number, seconds or a date with its zone"
                    .formatted(part, TextExcerpt.ofJson(value))));
  }

  private int process(@Nullable Object value) {
    // Some recorders write all numbers with a point.
    boolean isWhole =
        value instanceof Integer
            || value instanceof Long
            || (value instanceof Double fraction && fraction % 1 == 0);
    if (isWhole && value instanceof Number number) {
      long process = number.longValue();
      if (process >= 0 && process <= Integer.MAX_VALUE) {
        return (int) process;
      }
    }
    if (value == null || value instanceof String) {
      return processes.computeIfAbsent(String.valueOf(value), unused -> processes.size());
    }
    throw new IllegalArgumentException(
        "the process is %s, expected a whole number or a name"
            .formatted(TextExcerpt.ofJson(value)));
  }

  /**
   * Returns the fields of a record by their meaning, including those inside its input.
   *
   * @param further receives the fields without a meaning
   */
  private Map<String, @Nullable Object> parts(
      Map<String, @Nullable Object> record, Map<String, @Nullable Object> further) {
    Map<String, @Nullable Object> parts = new HashMap<>();
    Map<String, @Nullable Object> flat = new LinkedHashMap<>();
    record.forEach((name, value) -> {
      switch (names.timeOf(name)) {
        case "input" -> {
          parts.put("input", value);
          put(
              value instanceof Map<?, ?> map ? map : Map.of("value", value == null ? "" : value),
              flat);
        }
        case "output", "call", "return", "result" -> parts.put(names.timeOf(name), value);
        default -> flat.put(name, value);
      }
    });
    Map<String, String> meanings = names.partsOf(new ArrayList<>(flat.keySet()));
    flat.forEach((name, value) -> {
      String part = meanings.get(name);
      if (part != null) {
        parts.put(part, value);
      } else {
        further.put(name, value);
      }
    });
    return parts;
  }

  private static void put(Map<?, ?> from, Map<String, @Nullable Object> into) {
    from.forEach((name, value) -> into.putIfAbsent(String.valueOf(name), value));
  }
}
