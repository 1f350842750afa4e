package minos.history.read.event;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.history.Op;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.text.TextExcerpt;

/**
 * Handles invalid input: throws an exception, or skips the input with a warning if the user allows
 * that.
 */
public final class InvalidInputHandler {
  private static final int SKIP_WARNINGS_MAX = 100;

  private final String file;
  private final boolean lenient;
  private final List<String> warnings = new ArrayList<>();
  private final Map<MissingEventKind, Long> missingEvents = new EnumMap<>(MissingEventKind.class);
  private final Set<String> logEventNames = new HashSet<>();
  private final List<Ambiguity> ambiguities = new ArrayList<>();
  private Optional<String> unterminatedValue = Optional.empty();
  private long skippedCount;

  /**
   * Completions before the first invocation. They are errors only if an invocation follows, since a
   * file may record completions alone.
   */
  private final List<EarlyCompletion> earlyCompletions = new ArrayList<>();

  private record EarlyCompletion(MalformedHistoryException malformed, MissingEventKind lostKind) {}

  /**
   * The number of skipped events that may have been completions; each suppresses one later report
   * of a missing completion.
   */
  private long skippedCompletions;

  /**
   * Creates a handler for one file.
   *
   * @param file the file name to show in messages
   */
  public InvalidInputHandler(String file, boolean lenient) {
    this.file = file;
    this.lenient = lenient;
  }

  public String file() {
    return file;
  }

  /**
   * Reports input that is not an op.
   *
   * @param line the line number, from 1
   * @param column the column number, from 1
   * @param lostKind the kind of event lost if the input is skipped
   * @throws MalformedHistoryException unless reading is lenient
   */
  public void report(long line, long column, String message, MissingEventKind lostKind)
      throws MalformedHistoryException {
    report(new MalformedHistoryException(file, line, column, message), lostKind);
  }

  /** Reports input that is not an op, with its position. */
  public void report(MalformedHistoryException malformed, MissingEventKind lostKind)
      throws MalformedHistoryException {
    if (!lenient) {
      throw malformed;
    }
    missingEvents.merge(lostKind, 1L, Long::sum);
    if (lostKind == MissingEventKind.COMPLETION || lostKind == MissingEventKind.UNREADABLE) {
      skippedCompletions++;
    }
    skippedCount++;
    if (skippedCount <= SKIP_WARNINGS_MAX) {
      String prefix =
          lostKind == MissingEventKind.MISSING_COMPLETION ? "continued: " : "left out: ";
      warnings.add(prefix + malformed.getMessage());
    }
  }

  /** Adds an op to a history, or reports that it contradicts earlier ones. */
  public void addOrReport(long line, long column, Op op, HistoryAssembler assembler)
      throws MalformedHistoryException {
    if (!assembler.add(op)) {
      reportRejectedEvent(line, column, assembler);
    }
  }

  /**
   * Reports an event that contradicts earlier events.
   *
   * @param assembler the assembler that rejected the event
   */
  public void reportRejectedEvent(long line, long column, HistoryAssembler assembler)
      throws MalformedHistoryException {
    if (skipIfLogEvent(assembler)) {
      return;
    }
    MalformedHistoryException malformed =
        new MalformedHistoryException(file, line, column, assembler.rejectReason());
    Optional<MissingEventKind> earlyCompletionKind = assembler.keepEarlyCompletion();
    if (earlyCompletionKind.isPresent()) {
      earlyCompletions.add(new EarlyCompletion(malformed, earlyCompletionKind.get()));
      return;
    }
    if (assembler.followsEarlyCompletions()) {
      // The file has invocations after all, so the completions before them are errors.
      List<EarlyCompletion> orphans = List.copyOf(earlyCompletions);
      earlyCompletions.clear();
      for (EarlyCompletion orphan : orphans) {
        report(orphan.malformed(), orphan.lostKind());
      }
      boolean wasAdded = assembler.dropEarlyCompletionsAndRetry();
      if (!wasAdded) {
        reportRejectedEvent(line, column, assembler);
      }
      return;
    }
    if (!lenient) {
      throw malformed;
    }
    MissingEventKind lostKind = assembler.recoverFromRejection();
    if (lostKind == MissingEventKind.MISSING_COMPLETION && skippedCompletions > 0) {
      skippedCompletions--;
    } else {
      report(malformed, lostKind);
    }
  }

  /**
   * Returns whether the rejected event is just a client's log message: an {@code info} with no
   * value and an unknown {@code f}. Warns once per {@code f}.
   */
  private boolean skipIfLogEvent(HistoryAssembler assembler) {
    Optional<String> logEventName =
        assembler
            .rejectedOp()
            .filter(op -> op.type() == Op.Type.INFO && op.value() == null)
            .map(Op::f)
            .filter(name ->
                !FieldNames.OPERATIONS.contains(name)
                    && !assembler.builder().hasOperationNamed(name));
    if (logEventName.isPresent() && logEventNames.add(logEventName.get())) {
      warn(
          "the info events of %s have no invocation and no value, so they were left out"
              .formatted(TextExcerpt.of(logEventName.get())));
    }
    return logEventName.isPresent();
  }

  /**
   * Reports an unexpected EOF, without counting a skipped line. If the file has events, this is
   * just a warning, since the file's writer was probably killed.
   */
  public void reportUnexpectedEof(MalformedHistoryException malformed, boolean hasEvents)
      throws MalformedHistoryException {
    if (!lenient && !hasEvents) {
      throw malformed;
    }
    warnings.add(String.valueOf(malformed.getMessage()));
  }

  /** Adds a warning that the last line is truncated; such a line is always skipped. */
  public void warnTruncated(long line) {
    warnings.add(file + ":" + line + ": the last line is truncated, so it was skipped");
  }

  /** Records the value at the end of a last line without a newline, which may be cut short. */
  public void noteUnterminatedValue(String text) {
    unterminatedValue = Optional.of(text);
  }

  public Optional<String> unterminatedValue() {
    return unterminatedValue;
  }

  /** Adds a warning about something that may be a mistake. */
  public void warn(String message) {
    warnings.add(file + ": " + message);
  }

  /** Reports that the input has other readings; see {@link Ambiguity}. */
  public void reportAmbiguity(String question, List<String> entries) {
    ambiguities.add(new Ambiguity(question, entries));
  }

  public List<Ambiguity> ambiguities() {
    return List.copyOf(ambiguities);
  }

  public MissingEventCounts missingEvents() {
    return new MissingEventCounts(missingEvents);
  }

  public List<String> warnings() {
    List<String> all = new ArrayList<>(warnings);
    if (skippedCount > SKIP_WARNINGS_MAX) {
      all.add("left out: %s: %,d more".formatted(file, skippedCount - SKIP_WARNINGS_MAX));
    }
    return all;
  }
}
