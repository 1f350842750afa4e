package minos.report.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.outcome.Cause;
import minos.report.Paint;
import minos.text.TextTable;

/** Formats the cause of a contradiction in at most eight lines. */
final class CauseText {
  static final int LINES_MAX = 8;
  private static final int FILE_CHARS_MAX = 16;
  private static final int ENDING_CHARS = 5;

  private CauseText() {}

  static List<String> lines(Cause cause, int width) {
    List<String> lines = new ArrayList<>(List.of(cause.heading()));
    // Wide clusters get the table without senders and files, or only the report's picture.
    Stream.of(table(cause, /* hasDetails= */ true), table(cause, /* hasDetails= */ false))
        .filter(rows -> rows.stream().allMatch(row -> row.length() <= width))
        .findFirst()
        .ifPresent(lines::addAll);
    List<String> note = cause.blindSpot().isEmpty() ? List.of() : List.of(cause.blindSpot());
    int room = LINES_MAX - lines.size() - note.size();
    List<String> events = cause.eventLines();
    // An election that Minos noticed after the wrong answer must not take the answer's line.
    boolean omitsLast =
        events.size() > room && cause.steps().getLast().station() == Cause.Station.ELECTED;
    lines.addAll(fit(omitsLast ? events.subList(0, events.size() - 1) : events, room, width));
    lines.addAll(note);
    return lines.stream().map(Paint::harmless).toList();
  }

  /** Joins events until they fit; the first and the last one keep their lines. */
  private static List<String> fit(List<String> events, int linesMax, int width) {
    List<String> lines = new ArrayList<>(events);
    while (lines.size() > linesMax) {
      String next = lines.remove(lines.size() - 2);
      String joined = lines.get(lines.size() - 2) + "; " + next;
      lines.set(
          lines.size() - 2,
          joined.length() <= width
              ? joined
              : joined.substring(0, joined.lastIndexOf("; ")) + " ...");
    }
    return lines;
  }

  private static List<String> table(Cause cause, boolean hasDetails) {
    List<List<String>> rows = new ArrayList<>();
    for (Cause.Station station : Cause.Station.values()) {
      List<String> cells =
          cause.nodes().stream().map(node -> cell(cause, node, station, hasDetails)).toList();
      boolean isWatched =
          Stream.concat(cause.steps().stream(), cause.unseen().stream())
              .anyMatch(it -> it.station() == station && !it.detail().equals(Cause.CLIENT));
      if (station.isAtEachNode() && isWatched) {
        rows.add(Stream.concat(Stream.of(Cause.label(station)), cells.stream()).toList());
      }
    }
    if (rows.isEmpty()) {
      return List.of();
    }
    rows.addFirst(Stream.concat(Stream.of(""), cause.nodes().stream()).toList());
    return TextTable.formatRows(rows).stream().map(String::stripTrailing).toList();
  }

  private static String cell(Cause cause, String node, Cause.Station station, boolean hasDetails) {
    Predicate<Cause.Step> isHere = step -> step.node().equals(node) && step.station() == station;
    return cause.steps().stream()
        .filter(isHere)
        .findFirst()
        .map(step -> describe(step, hasDetails && !repeatsFile(step, cause)))
        .orElse(cause.unseen().stream().anyMatch(isHere) ? "not seen" : "?");
  }

  private static boolean repeatsFile(Cause.Step step, Cause cause) {
    return step.station() == Cause.Station.SYNCED
        && cause.steps().stream()
            .anyMatch(it ->
                it.station() == Cause.Station.WRITTEN
                    && it.node().equals(step.node())
                    && it.detail().equals(step.detail()));
  }

  private static String describe(Cause.Step step, boolean hasDetails) {
    String time = Cause.seconds(step.nanos());
    String detail = step.detail();
    if (step.station() == Cause.Station.RECEIVED) {
      return detail.equals(Cause.CLIENT)
          ? "from client"
          : time + (hasDetails ? " from " + detail : "");
    }
    String file = shorten(detail);
    return hasDetails ? time + " " + file : time;
  }

  /** The start of a file's name says most: {@code snapshot.1000004}. */
  private static String shorten(String path) {
    if (path.length() <= FILE_CHARS_MAX) {
      return path;
    }
    String name = path.substring(path.lastIndexOf('/') + 1);
    return name.length() <= FILE_CHARS_MAX
        ? name
        : name.substring(0, FILE_CHARS_MAX - ENDING_CHARS - 2)
            + ".."
            + name.substring(name.length() - ENDING_CHARS);
  }
}
