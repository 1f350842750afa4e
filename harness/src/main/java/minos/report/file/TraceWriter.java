package minos.report.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import minos.cluster.Traced;
import minos.report.html.trace.TraceFocus;
import minos.report.html.trace.TracePage;
import minos.report.picture.OperationSpan;
import minos.report.run.NodeActivity;
import minos.results.FaultsJson;
import minos.results.FileAccessException;
import minos.results.RecordedRun;
import minos.results.RunFolder;
import minos.results.VerdictJson;
import minos.results.logs.LeadershipReader;
import minos.results.logs.NodeLogs;
import minos.trace.MessageLogReader;
import minos.trace.RunTrace;
import minos.trace.TraceJsonLines;
import minos.trace.TraceWindow;

/** Writes the trace of a run into its folder: {@code trace.html} and {@code trace.ndjson}. */
public final class TraceWriter {
  public static final String HTML_FILE = "trace.html";
  public static final String NDJSON_FILE = "trace.ndjson";

  private static final int REASONS_MAX = 2;
  private static final int KEY_TIMES_MAX = 20;

  private TraceWriter() {}

  /** Reads the trace of a run from its files; includes messages only if Minos transported them. */
  public static RunTrace readRecorded(RecordedRun run, TraceWindow window)
      throws FileAccessException {
    RunFolder folder = run.folder();
    List<String> nodes = run.info().test().nodeNames();
    List<Traced> events = new ArrayList<>(logs(run).events(line -> true, window::keeps));
    if (events.isEmpty()) {
      events.addAll(LeadershipReader.of(folder, run.info(), run.history()));
    }
    Path log = folder.nodes().resolve("messages.jsonl");
    if (Files.exists(log)) {
      try (Stream<String> lines = Files.lines(log)) {
        RunTrace messages =
            MessageLogReader.of(
                nodes, run.history(), run.info().loadStartTime(), lines.iterator(), window);
        events.addAll(messages.events());
        nodes = messages.nodes();
      } catch (IOException e) {
        throw FileAccessException.reading(log, e);
      } catch (IllegalArgumentException | UncheckedIOException e) {
        throw new FileAccessException(log + ": " + e.getMessage());
      }
    }
    return trace(run, nodes, window, events);
  }

  /** Joins the events of a window with the operations and faults of a run. */
  public static RunTrace trace(
      RecordedRun run, List<String> nodes, TraceWindow window, List<Traced> events)
      throws FileAccessException {
    return new RunTrace(
        nodes, window.cut(run.history()), FaultsJson.readRecords(run.folder()), events);
  }

  /**
   * Selects the part of a run to trace: the time around the contradiction, unless the user chose an
   * end.
   */
  public static TraceWindow window(RecordedRun run, long from, OptionalLong to)
      throws FileAccessException {
    List<Long> keyTimes =
        readCounterexample(run.folder()).stream()
            .flatMap(span -> Stream.of(span.from(), span.lastKnownTime()))
            .toList();
    return TraceWindow.of(run.history().ops(), from, to, keyTimes);
  }

  /**
   * Writes {@code trace.html} and {@code trace.ndjson}.
   *
   * @param from start of the part to show, in nanoseconds since the run began
   * @param to its end
   * @return how many log lines of that part are not in the page
   */
  public static int write(RecordedRun run, RunTrace trace, long from, long to)
      throws FileAccessException {
    RunFolder folder = run.folder();
    Path lines = folder.path().resolve(NDJSON_FILE);
    try (Writer out = Files.newBufferedWriter(lines)) {
      for (Iterator<String> each = TraceJsonLines.of(trace).iterator(); each.hasNext(); ) {
        out.append(each.next()).append('\n');
      }
    } catch (IOException e) {
      throw FileAccessException.writing(lines, e);
    }
    List<OperationSpan> core = readCounterexample(folder);
    Set<Long> refused = new HashSet<>(VerdictJson.rejectedOpIndices(folder));
    refused.retainAll(core.stream().map(OperationSpan::index).toList()); // not of other objects
    TraceFocus focus = new TraceFocus(reasons(folder), core, refused, from, to);
    List<NodeLogs.Line> all = logs(run).between(from, to);
    List<NodeLogs.Line> shown = NodeActivity.nearestLines(all, keyTimes(trace, focus));
    folder.write(
        HTML_FILE,
        TracePage.of(
            run.info().test().name() + ": trace", trace, focus, shown, all.size() - shown.size()));
    return all.size() - shown.size();
  }

  private static NodeLogs logs(RecordedRun run) {
    return NodeLogs.of(run.folder(), run.info(), run.history());
  }

  /**
   * The sentence that describes the contradiction or, if there is none, the first reasons for the
   * verdict.
   */
  private static List<String> reasons(RunFolder folder) throws FileAccessException {
    Optional<String> sentence = StatisticsJson.readSentence(folder);
    return sentence.isPresent()
        ? List.of(sentence.get())
        : VerdictJson.reasons(folder).stream().limit(REASONS_MAX).toList();
  }

  /**
   * The times whose log lines matter: the contradiction and the faults shortly before it. Without a
   * contradiction, the start of the shown part and the next faults.
   */
  private static List<Long> keyTimes(RunTrace trace, TraceFocus focus) {
    long last =
        Math.clamp(
            focus.core().isEmpty() ? focus.to() : focus.focusNanos(), focus.from(), focus.to());
    List<Long> keyTimes = NodeActivity.keyTimes(trace.faults(), focus.core(), focus.from(), last);
    return focus.core().isEmpty()
        ? Stream.concat(Stream.of(focus.from()), keyTimes.stream().filter(it -> it < last).sorted())
            .limit(KEY_TIMES_MAX)
            .toList()
        : keyTimes.stream().sorted(Comparator.reverseOrder()).limit(KEY_TIMES_MAX).toList();
  }

  /** The operations of the counterexample in the run's folder. */
  private static List<OperationSpan> readCounterexample(RunFolder folder)
      throws FileAccessException {
    Path file = folder.path().resolve("counterexample.jsonl");
    return Files.exists(file) ? OperationSpan.of(RunFolder.readHistory(file)) : List.of();
  }
}
