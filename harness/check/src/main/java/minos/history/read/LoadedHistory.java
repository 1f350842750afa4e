package minos.history.read;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.event.Ambiguity;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.event.MissingEventCounts;

/**
 * A history read from a file, with what was skipped or converted.
 *
 * @param warnings what was skipped and why, as {@code file:line:column: what}
 * @param missingEvents the events lost with the malformed lines that were skipped
 * @param notes a note for each conversion of values
 * @param doubts a sentence for each omission that may hide a violation
 */
public record LoadedHistory(
    Columns columns,
    List<String> warnings,
    MissingEventCounts missingEvents,
    List<String> notes,
    List<String> doubts,
    OtherReadings otherReadings) {

  /**
   * How else the input can be read.
   *
   * @param names the names with which it was read
   */
  public record OtherReadings(List<Ambiguity> ambiguities, FieldNames names, Source source) {}

  /** Reads an input once more. */
  public interface Source {
    LoadedHistory load(FieldNames names) throws IOException, MalformedHistoryException;
  }

  /** A history with all that was noticed while it was read. */
  public static LoadedHistory of(
      Columns columns,
      InvalidInputHandler problems,
      List<String> notes,
      FieldNames names,
      Source source) {
    return new LoadedHistory(
        columns,
        problems.warnings(),
        problems.missingEvents(),
        List.copyOf(notes),
        /* doubts= */ List.of(),
        new OtherReadings(problems.ambiguities(), names, source));
  }

  public LoadedHistory withWarnings(List<String> more) {
    return new LoadedHistory(
        columns,
        Stream.concat(warnings.stream(), more.stream()).toList(),
        missingEvents,
        notes,
        doubts,
        otherReadings);
  }

  public LoadedHistory withDoubts(List<String> more) {
    return new LoadedHistory(
        columns,
        warnings,
        missingEvents,
        notes,
        Stream.concat(doubts.stream(), more.stream()).toList(),
        otherReadings);
  }
}
