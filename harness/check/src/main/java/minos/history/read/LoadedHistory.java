package minos.history.read;

import java.util.List;
import minos.history.Columns;
import minos.history.read.event.MissingEventCounts;

/**
 * A history read from a file, with what was skipped or converted.
 *
 * @param warnings what was skipped and why, as {@code file:line:column: what}
 * @param skippedLines number of skipped malformed lines
 * @param missingEvents the events lost with those lines
 * @param notes a note for each conversion of values
 */
public record LoadedHistory(
    Columns columns,
    List<String> warnings,
    long skippedLines,
    MissingEventCounts missingEvents,
    List<String> notes) {}
