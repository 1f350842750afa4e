package minos.history.read.operation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import minos.history.Op;
import minos.history.format.CasAnswer;
import minos.history.format.FieldNames;
import minos.history.format.NestedFields;
import minos.history.format.ReadingOption;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.event.ProcessNumbers;
import minos.history.read.event.TimestampParser;
import minos.history.read.operation.OperationHistoryBuilder.RequestOutcome;
import minos.history.read.text.TextExcerpt;
import org.jspecify.annotations.Nullable;

/**
 * Converts records with a start and an end time to operations, such as porcupine's {@code
 * {"ClientId": 1, "Input": {...}, "Call": 10, "Output": {...}, "Return": 20}}. Input and output may
 * hold fields with the standard names, or the requests of etcd's tests.
 */
public final class OperationRecordParser {
  /** Matches the errors that a read of a missing key returns; does not match "leader not found". */
  private static final Pattern KEY_NOT_FOUND =
      Pattern.compile("(?i)(err)?(no ?(such)? ?key|(key)? ?not ?found)");

  /** The errors of MIT 6.5840's versioned store that count as results, not as unknown outcomes. */
  private static final Set<String> VERSIONED_STORE_RESULTS =
      Set.of("", "ErrNoKey", "ErrVersion", "ErrMaybe");

  private final FieldNames names;
  private final OperationHistoryBuilder historyBuilder = new OperationHistoryBuilder();
  private final ProcessNumbers processNumbers = new ProcessNumbers();
  private final EtcdRequestTranslator etcdTranslator = new EtcdRequestTranslator();
  private final TimestampParser timeParser = new TimestampParser();

  private final KeyGuess keyGuess = new KeyGuess();
  private final ResultWords resultWords = new ResultWords();
  private long errorCount;
  private String firstError = "";

  public OperationRecordParser(FieldNames names) {
    this.names = names;
  }

  /** Returns the history, and reports what was assumed. */
  public HistoryAssembler finish(InvalidInputHandler problems) {
    keyGuess.report(problems);
    resultWords.report(problems);
    if (errorCount > 0) {
      problems.warn(
          "the outcome of operations with an error counts as unknown (%,d, the first: %s)"
              .formatted(errorCount, TextExcerpt.of(firstError)));
    }
    if (etcdTranslator.historicalReadCount() > 0) {
      problems.warn(
          "%,d reads of an earlier revision: only the current revision in their results is checked"
              .formatted(etcdTranslator.historicalReadCount()));
    }
    HistoryAssembler assembler = historyBuilder.build();
    assembler.noteTimeUnit(timeParser.unit());
    return assembler;
  }

  /**
   * Adds the operation that a record describes.
   *
   * @throws IllegalArgumentException if the record is not a valid operation; the message says what
   *     was expected
   */
  public void add(Map<String, @Nullable Object> record) {
    if (names.reading(ReadingOption.ORDER).equals(Optional.of("lines"))) {
      throw new IllegalArgumentException(
          "whole operations are ordered by their times; drop order=lines");
    }
    if (EtcdWatchTranslator.isWatch(record)) {
      EtcdWatchTranslator.translate(
          record, processNumbers.ofName("watch " + historyBuilder.size()), historyBuilder);
      return;
    }
    Map<String, @Nullable Object> extraFields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    Map<String, @Nullable Object> knownFields =
        splitFields(NestedFields.lift(record, names), extraFields);
    int process = parseProcess(knownFields.get("process"));
    Object returnTime =
        isAbsentOrNever(knownFields.get("return")) ? null : knownFields.get("return");
    if (timeParser.switchToSecondsIfFractional(knownFields.get("call"), returnTime)) {
      scaleTimes();
    }
    long start = parseTime("call", knownFields.get("call"));
    long end = returnTime == null ? start : parseTime("return", returnTime);
    if (!EtcdRequestTranslator.isRequest(knownFields.get("input"))) {
      String f = operationName(knownFields.get("f"), record);
      resultWords.moveOutcome(f, knownFields);
      Op.Type type = outcomeType(knownFields.get("type"), /* hasEnd= */ returnTime != null);
      RequestOutcome request = toRequestOutcome(f, knownFields, extraFields, type);
      resultWords.noteArgument(f, request.argument());
      Object key = knownFields.get("key");
      keyGuess.add(key, knownFields.get("input"));
      Map<String, Object> nonZeroFields = RecordedOutput.withoutZeros(extraFields);
      historyBuilder.add(process, key, request, start, end, nonZeroFields);
      return;
    }
    etcdTranslator
        .translate(knownFields.get("input"), knownFields.get("output"))
        .map(request ->
            returnTime == null
                ? new RequestOutcome(
                    request.f(), request.argument(), request.result(), Op.Type.INFO)
                : request)
        .ifPresent(request -> historyBuilder.add(process, /* key= */ null, request, start, end));
  }

  private String operationName(@Nullable Object f, Map<String, @Nullable Object> record) {
    return names
        .operationName(f)
        .orElseThrow(() -> new IllegalArgumentException(adviceOnOperationName(f, record)));
  }

  /**
   * Interprets input and output.
   *
   * @param extraFields modified in place: loses the interpreted fields, and gains the output's
   *     extra fields
   * @param recordedType the outcome according to the record's type and times
   */
  private RequestOutcome toRequestOutcome(
      String f,
      Map<String, @Nullable Object> knownFields,
      Map<String, @Nullable Object> extraFields,
      Op.Type recordedType) {
    Map<String, @Nullable Object> outcomeFields = new TreeMap<>(extraFields);
    outcomeFields.keySet().removeIf(name -> !RecordedOutput.isOutcomeField(name));
    extraFields.keySet().removeIf(RecordedOutput::isOutcomeField);
    boolean keepsRawInput =
        names.isForCustomModel() && hasExtraFields(knownFields.get("input"), extraFields);
    RecordedOutput output = RecordedOutput.of(knownFields.get("output"), outcomeFields);
    Object argument = RecordedArgument.extract(f, knownFields.get("value"), extraFields);
    Object result = extractResult(f, knownFields, output, argument);
    Op.Type type = recordedType == Op.Type.OK && output.isUnknown() ? Op.Type.INFO : recordedType;
    // The versioned store of MIT 6.5840 has a version in its input and an "Err" in its output.
    boolean isVersionedStore =
        extraFields.containsKey("version")
            && (f.equals("put") || f.equals("get"))
            && knownFields.get("output") instanceof Map<?, ?> fields
            && fields.keySet().stream()
                .anyMatch(name -> "err".equalsIgnoreCase(String.valueOf(name)));
    Object expectedVersion = isVersionedStore ? extraFields.remove("version") : null;
    extraFields.putAll(output.extraFields());
    boolean isOutcomeKnown =
        isVersionedStore
            ? VERSIONED_STORE_RESULTS.contains(output.error())
            : output.error().isEmpty() || isReadOfMissingKey(f, output.error());
    if (type == Op.Type.OK && !isOutcomeKnown) {
      firstError = errorCount == 0 ? output.error() : firstError;
      errorCount++;
      type = Op.Type.INFO;
    }
    if (names.isForCustomModel()) {
      if (knownFields.get("input") instanceof Map<?, ?> input) {
        input.keySet().forEach(name -> extraFields.remove(String.valueOf(name)));
      }
      output.extraFields().keySet().forEach(extraFields::remove);
      return new RequestOutcome(
          f,
          keepsRawInput ? knownFields.get("input") : argument,
          rawResult(knownFields, outcomeFields, result),
          type);
    }
    if (isVersionedStore) {
      Object returnedVersion = Objects.requireNonNullElse(extraFields.remove("version"), 0);
      String status = output.error().isEmpty() ? "OK" : output.error();
      return f.equals("put")
          ? new RequestOutcome(f, Arrays.asList(expectedVersion, argument), status, type)
          : new RequestOutcome(
              f, /* argument= */ null, Arrays.asList(returnedVersion, result), type);
    }
    Map<String, Object> flags = new TreeMap<>(output.flags());
    if (f.equals("cas")
        && (result instanceof Boolean || "fail".equals(result))
        && !RecordedOutput.isOnlyFlag(knownFields.get("output"))) {
      flags.putIfAbsent("swapped", Boolean.TRUE.equals(result));
    }
    if (f.equals("cas")
        && CasAnswer.remove(extraFields, argument).orElse(null) instanceof Boolean swapped) {
      flags.putIfAbsent("swapped", swapped);
    }
    if (!isRead(f)) {
      flags.remove("exists");
    }
    // Beside a flag, the result of a cas may be a field that Go left at zero.
    boolean isEcho = f.equals("cas") && (result == null || !flags.isEmpty());
    return new RequestOutcome(f, argument, isEcho ? argument : result, type, flags);
  }

  private static @Nullable Object extractResult(
      String f,
      Map<String, @Nullable Object> knownFields,
      RecordedOutput output,
      @Nullable Object argument) {
    if (knownFields.containsKey("result")) {
      return knownFields.get("result");
    }
    if (!knownFields.containsKey("output")) {
      return argument;
    }
    // Go may omit an empty value, so a read with the output {"Ok": true} has found nothing.
    boolean isEmptyRead = isRead(f) && RecordedOutput.isOnlyFlag(knownFields.get("output"));
    return isEmptyRead ? null : output.result();
  }

  private static boolean isReadOfMissingKey(String f, String error) {
    return KEY_NOT_FOUND.matcher(error).matches() && isRead(f);
  }

  private static boolean isRead(String f) {
    return f.equals("get") || f.equals("read");
  }

  private static boolean hasExtraFields(
      @Nullable Object input, Map<String, @Nullable Object> extraFields) {
    return input instanceof Map<?, ?> fields
        && fields.keySet().stream().map(String::valueOf).anyMatch(extraFields::containsKey);
  }

  /**
   * Returns the raw output for a custom model, plus top-level flags such as {@code ok}. If that
   * makes only one field, returns its value alone.
   *
   * @param builtInResult the result for built-in models
   */
  private static @Nullable Object rawResult(
      Map<String, @Nullable Object> knownFields,
      Map<String, @Nullable Object> outcomeFields,
      @Nullable Object builtInResult) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    if (!knownFields.containsKey("result")
        && knownFields.get("output") instanceof Map<?, ?> output) {
      putAllAbsent(output, fields);
    } else {
      fields.put("value", builtInResult);
    }
    outcomeFields.forEach((name, value) -> {
      if (RecordedOutput.isSuccessFlag(name)) {
        fields.putIfAbsent(name, value);
      }
    });
    Object soleValue = fields.size() == 1 ? fields.values().iterator().next() : null;
    return fields.size() > 1 ? fields : soleValue;
  }

  private Op.Type outcomeType(@Nullable Object typeName, boolean hasEnd) {
    if (typeName == null) {
      return hasEnd ? Op.Type.OK : Op.Type.INFO;
    }
    Op.Type type = names.parseType(typeName).orElse(null);
    if (type == null || type == Op.Type.INVOKE) {
      throw new IllegalArgumentException(
          ("the outcome is %s, expected \"ok\", \"fail\" or \"info\"; say which of them it"
                  + " means, for example with --fields ok=%s")
              .formatted(TextExcerpt.ofJson(typeName), typeName));
    }
    return hasEnd ? type : Op.Type.INFO;
  }

  private void scaleTimes() {
    try {
      historyBuilder.scaleTimes(TimestampParser.NANOS_PER_SECOND);
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException(
          "this time has a fraction, so it is in seconds, but those before it are in nanoseconds",
          e);
    }
  }

  /** Whether the time is absent, or a huge sentinel for "never returned". */
  private static boolean isAbsentOrNever(@Nullable Object time) {
    return time == null
        || (time instanceof String text && (text.isBlank() || text.equals("" + Long.MAX_VALUE)))
        || (time instanceof Number number
            && number.doubleValue() >= OperationHistoryBuilder.NEVER_NANOS);
  }

  private long parseTime(String field, @Nullable Object value) {
    return timeParser
        .nanos(value)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the time of the %s is %s, expected a whole number, seconds or a date with its zone"
                    .formatted(field, TextExcerpt.ofJson(value))));
  }

  private int parseProcess(@Nullable Object value) {
    if ((value instanceof Integer || value instanceof Long) && value instanceof Number number) {
      long process = number.longValue();
      if (process >= 0 && process <= Integer.MAX_VALUE) {
        return processNumbers.ofNumber((int) process);
      }
    }
    if (value == null || value instanceof String) {
      return processNumbers.ofName(String.valueOf(value));
    }
    throw new IllegalArgumentException(
        "the process is %s, expected a whole number or a name"
            .formatted(TextExcerpt.ofJson(value)));
  }

  /**
   * Returns a record's known fields by standard name, including the fields of its input.
   *
   * @param extraFields receives all other fields
   */
  private Map<String, @Nullable Object> splitFields(
      Map<String, @Nullable Object> record, Map<String, @Nullable Object> extraFields) {
    Map<String, @Nullable Object> knownFields = new HashMap<>();
    Map<String, @Nullable Object> flatFields = new LinkedHashMap<>();
    record.forEach((name, value) -> {
      switch (names.normalizeFieldName(name)) {
        case "input" -> {
          knownFields.put("input", value);
          Object input = value == null ? "" : value;
          putAllAbsent(input instanceof Map<?, ?> map ? map : Map.of("value", input), flatFields);
        }
        case "output", "call", "return", "result" ->
            knownFields.put(names.normalizeFieldName(name), value);
        default -> flatFields.put(name, value);
      }
    });
    Map<String, String> fieldByName = names.resolveFields(new ArrayList<>(flatFields.keySet()));
    flatFields.forEach((name, value) -> {
      String field = fieldByName.get(name);
      if (field != null) {
        knownFields.put(field, value);
      } else {
        extraFields.put(name, value);
      }
    });
    return knownFields;
  }

  private static void putAllAbsent(Map<?, ?> from, Map<String, @Nullable Object> into) {
    from.forEach((name, value) -> into.putIfAbsent(String.valueOf(name), value));
  }

  /** Says what to do about a record whose operation has no name. */
  private static String adviceOnOperationName(
      @Nullable Object f, Map<String, @Nullable Object> record) {
    if (f instanceof Number) {
      return "the operation is the number %s; say what the numbers mean, for example with --fields get=0,put=1"
          .formatted(f);
    }
    if (f instanceof Boolean) {
      return "the operation is %s; say what that means, for example with --fields put=false,get=true"
          .formatted(f);
    }
    if (Map.of().equals(record.get("Input"))) {
      return "the input is {}, since Go writes only exported fields; begin the fields of your"
          + " input and output types with capitals, such as Op and Value";
    }
    return "no field contains the name of the operation, such as \"read\"; name it with --fields f=NAME (the record has %s)"
        .formatted(String.join(", ", record.keySet()));
  }

  /**
   * Notices if a history is split by a field of its inputs, for a model that Minos does not know.
   * Porcupine splits only if the model says so, since a model may relate its keys to each other.
   */
  private final class KeyGuess {
    private @Nullable Object firstKey;
    private Optional<String> guessedField = Optional.empty();

    void add(@Nullable Object key, @Nullable Object input) {
      if (!names.isForCustomModel()
          || names.customNames().containsKey("key")
          || guessedField.isPresent()) {
        return;
      }
      if (firstKey == null) {
        firstKey = key;
      } else if (!firstKey.equals(key) && input instanceof Map<?, ?> fields) {
        guessedField =
            names
                .resolveFields(fields.keySet().stream().map(String::valueOf).toList())
                .entrySet()
                .stream()
                .filter(it -> it.getValue().equals("key"))
                .map(Map.Entry::getKey)
                .findFirst();
      }
    }

    void report(InvalidInputHandler problems) {
      guessedField.ifPresent(field ->
          problems.reportAmbiguity(
              "Your model may take each value of \"%s\" on its own, or relate them"
                  .formatted(field),
              List.of("key=" + field, "key=none")));
    }
  }

  /**
   * Reads a field {@code result} that has a word such as {@code ok} as the outcome of its record.
   */
  private final class ResultWords {
    private static final Set<String> LOOKUPS = Set.of("get", "read", "dequeue", "pop");

    private final Set<Object> wordsOfLookups = new HashSet<>();
    private final Set<Object> writtenWords = new HashSet<>();
    private boolean hasLookupWithValue;

    /** Renames the field {@code result} to {@code type}, if it is the outcome. */
    void moveOutcome(String f, Map<String, @Nullable Object> fields) {
      if (names.customNames().containsKey(FieldNames.RESULT)
          || names.isForCustomModel()
          || !fields.containsKey(FieldNames.RESULT)) {
        return;
      }
      Object result = fields.get(FieldNames.RESULT);
      Optional<Op.Type> outcome = asOutcome(result);
      boolean hasOtherOutcome =
          fields.containsKey("type") && !names.parseType(fields.get("type")).equals(outcome);
      if (result == null || outcome.isEmpty() || hasOtherOutcome) {
        hasLookupWithValue |= result != null && LOOKUPS.contains(f);
        return;
      }
      fields.put("type", fields.remove(FieldNames.RESULT));
      if (LOOKUPS.contains(f)) {
        wordsOfLookups.add(result);
      }
    }

    void noteArgument(String f, @Nullable Object argument) {
      Object written =
          argument instanceof List<?> list && !list.isEmpty() ? list.getLast() : argument;
      if (written != null && !LOOKUPS.contains(f) && asOutcome(written).isPresent()) {
        writtenWords.add(written);
      }
    }

    /**
     * The word may be what a read found, if somebody wrote it, or other reads have values there.
     */
    void report(InvalidInputHandler problems) {
      if (wordsOfLookups.stream()
          .anyMatch(word ->
              writtenWords.contains(word)
                  || (hasLookupWithValue && asOutcome(word).equals(Optional.of(Op.Type.OK))))) {
        problems.reportAmbiguity(
            "The field \"result\" may be the outcome of a read, or the value that it found",
            List.of("type=result", "result=result"));
      }
    }

    private Optional<Op.Type> asOutcome(@Nullable Object value) {
      return value instanceof String
          ? names.parseType(value).filter(type -> type != Op.Type.INVOKE)
          : Optional.empty();
    }
  }
}
