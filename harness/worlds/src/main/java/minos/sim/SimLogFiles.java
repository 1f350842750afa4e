package minos.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The log and other files of a node, over all its restarts; only the newest log lines are kept. */
final class SimLogFiles {
  static final int LINES_MAX = 10_000;

  private final ArrayDeque<Line> lines = new ArrayDeque<>();
  private final Map<String, List<Supplier<String>>> linesByOtherFile = new TreeMap<>();
  private long droppedLines;

  void addLogLine(long nanos, String text) {
    lines.add(new Line(nanos, text));
    if (lines.size() > LINES_MAX) {
      lines.remove();
      droppedLines++;
    }
  }

  /** The lines of the log, each with the seconds since the run began. */
  List<String> logLines() {
    List<String> text = new ArrayList<>(lines.size() + 1);
    if (droppedLines > 0) {
      text.add("(" + droppedLines + " older lines dropped)");
    }
    lines.forEach(line -> text.add(line.toString()));
    return text;
  }

  void addLineToFile(String file, Supplier<String> line) {
    linesByOtherFile.computeIfAbsent(file, name -> new ArrayList<>()).add(line);
  }

  /**
   * Writes all files.
   *
   * @param folder created if needed
   */
  void writeTo(Path folder) throws IOException {
    Files.createDirectories(folder);
    Files.write(folder.resolve("node.log"), logLines());
    for (Map.Entry<String, List<Supplier<String>>> file : linesByOtherFile.entrySet()) {
      List<String> fileLines = file.getValue().stream().map(Supplier::get).toList();
      Files.write(folder.resolve(file.getKey()), fileLines);
    }
  }

  private record Line(long nanos, String text) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%12.6f  %s", nanos / 1e9, text);
    }
  }
}
