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
  private static final int NAMED_MAX = 100;

  private final String file;
  private final boolean lenient;
  private final List<String> warnings = new ArrayList<>();
  private final Map<MissingEventKind, Long> omissions = new EnumMap<>(MissingEventKind.class);
  private final Set<String> remarks = new HashSet<>();
  private long skipped;

  /** Completions before the first invocation, which are fine if there is no invocation at all. */
  private final List<EarlyCompletion> early = new ArrayList<>();

  private record EarlyCompletion(MalformedHistoryException malformed, MissingEventKind omission) {}

  /**
   * The number of skipped events that may have been completions; if a process then continues
   * without a completion, that is not reported again.
   */
  private long unfinished;

  /**
   * @param file for messages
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
   * @param line from 1
   * @param column from 1
   * @param omission what the history lacks without it
   * @throws MalformedHistoryException unless reading is lenient
   */
  public void report(long line, long column, String what, MissingEventKind omission)
      throws MalformedHistoryException {
    report(new MalformedHistoryException(file, line, column, what), omission);
  }

  /** Reports input that is not an op, with its position. */
  public void report(MalformedHistoryException malformed, MissingEventKind omission)
      throws MalformedHistoryException {
    if (!lenient) {
      throw malformed;
    }
    omissions.merge(omission, 1L, Long::sum);
    unfinished +=
        omission == MissingEventKind.COMPLETION || omission == MissingEventKind.UNREADABLE ? 1 : 0;
    skipped++;
    if (skipped <= NAMED_MAX) {
      String fate = omission == MissingEventKind.MISSING_COMPLETION ? "continued: " : "left out: ";
      warnings.add(fate + malformed.getMessage());
    }
  }

  /** Adds an op to a history, or reports that it contradicts earlier ones. */
  public void addOrReport(long line, long column, Op op, HistoryAssembler columns)
      throws MalformedHistoryException {
    if (!columns.add(op)) {
      reportOutOfOrder(line, column, columns);
    }
  }

  /**
   * Reports an event that contradicts earlier ones.
   *
   * @param columns that rejected it
   */
  public void reportOutOfOrder(long line, long column, HistoryAssembler columns)
      throws MalformedHistoryException {
    if (isRemark(columns)) {
      return;
    }
    MalformedHistoryException malformed =
        new MalformedHistoryException(file, line, column, columns.objection());
    Optional<MissingEventKind> kept = columns.keepEarlyCompletion();
    if (kept.isPresent()) {
      early.add(new EarlyCompletion(malformed, kept.get()));
      return;
    }
    if (columns.followsEarlyCompletions()) {
      List<EarlyCompletion> orphans = List.copyOf(early);
      early.clear();
      for (EarlyCompletion orphan : orphans) {
        report(orphan.malformed(), orphan.omission());
      }
      if (!columns.dropEarlyCompletions()) {
        reportOutOfOrder(line, column, columns);
      }
      return;
    }
    if (!lenient) {
      throw malformed;
    }
    MissingEventKind omission = columns.goOnAfterRefused();
    if (omission == MissingEventKind.MISSING_COMPLETION && unfinished > 0) {
      unfinished--;
    } else {
      report(malformed, omission);
    }
  }

  /**
   * Whether the rejected event is a remark of a client: an {@code info} without a value, under a
   * name that no operation has. Warns of the first one of each name.
   */
  private boolean isRemark(HistoryAssembler columns) {
    Optional<String> found =
        columns
            .refused()
            .filter(op -> op.type() == Op.Type.INFO && op.value() == null)
            .map(Op::f)
            .filter(name ->
                !FieldNames.OPERATIONS.contains(name) && !columns.builder().hasOperation(name));
    if (found.isPresent() && remarks.add(found.get())) {
      warn(
          "the info events of %s have no invocation and no value, so they were left out"
              .formatted(TextExcerpt.of(found.get())));
    }
    return found.isPresent();
  }

  /**
   * Reports that the file ends too early; skips nothing. If it has events, its writer was probably
   * killed, and that is only a warning.
   */
  public void endsEarly(MalformedHistoryException malformed, boolean hasEvents)
      throws MalformedHistoryException {
    if (!lenient && !hasEvents) {
      throw malformed;
    }
    warnings.add(String.valueOf(malformed.getMessage()));
  }

  /** Adds a warning that the last line is truncated; such a line is always skipped. */
  public void cutShort(long line) {
    warnings.add(file + ":" + line + ": the last line is truncated, so it was skipped");
  }

  /**
   * Adds a warning that the last line has no newline, in a format whose last value may then be
   * truncated without any sign of it.
   */
  public void mayBeCutShort(long line) {
    warnings.add(
        "%s:%d: the last line has no newline, so the file and its last value may be truncated"
            .formatted(file, line));
  }

  /** Adds a warning about something that may be a mistake. */
  public void warn(String what) {
    warnings.add(file + ": " + what);
  }

  public long skipped() {
    return skipped;
  }

  public MissingEventCounts omissions() {
    return new MissingEventCounts(omissions);
  }

  public List<String> warnings() {
    List<String> all = new ArrayList<>(warnings);
    if (skipped > NAMED_MAX) {
      all.add("left out: %s: %,d more".formatted(file, skipped - NAMED_MAX));
    }
    return all;
  }
}
