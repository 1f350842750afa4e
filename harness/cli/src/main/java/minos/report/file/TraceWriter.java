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
  private static final int ANCHOR_TIMES_MAX = 20;

  private TraceWriter() {}

  /** Reads the trace of a run from its files. Includes only messages that passed through Minos. */
  public static RunTrace readRecorded(RecordedRun run, TraceWindow window)
      throws FileAccessException {
    RunFolder folder = run.folder();
    List<String> nodes = run.info().test().nodeNames();
    List<Traced> events =
        new ArrayList<>(logs(run).events(/* lineFilter= */ line -> true, window::keeps));
    if (events.isEmpty()) {
      events.addAll(LeadershipReader.read(folder, run.info(), run.history()));
    }
    Path messageLog = folder.nodesFolder().resolve("messages.jsonl");
    if (Files.exists(messageLog)) {
      try (Stream<String> lines = Files.lines(messageLog)) {
        RunTrace messages =
            MessageLogReader.read(
                nodes, run.history(), run.info().loadStartTime(), lines.iterator(), window);
        events.addAll(messages.events());
        nodes = messages.nodes();
      } catch (IOException e) {
        throw FileAccessException.readError(messageLog, e);
      } catch (IllegalArgumentException | UncheckedIOException e) {
        throw new FileAccessException(messageLog + ": " + e.getMessage());
      }
    }
    return buildTrace(run, nodes, window, events);
  }

  /** Joins the events of a window with the operations and faults of a run. */
  public static RunTrace buildTrace(
      RecordedRun run, List<String> nodes, TraceWindow window, List<Traced> events)
      throws FileAccessException {
    return new RunTrace(
        nodes, window.restrict(run.history()), FaultsJson.readRecords(run.folder()), events);
  }

  /**
   * Selects the part of a run to trace. If {@code to} is empty, selects the time around the
   * contradiction.
   */
  public static TraceWindow selectWindow(RecordedRun run, long from, OptionalLong to)
      throws FileAccessException {
    List<Long> contradictionTimes =
        readCounterexample(run.folder()).stream()
            .flatMap(span -> Stream.of(span.startTime(), span.lastKnownTime()))
            .toList();
    return TraceWindow.of(run.history().ops(), from, to, contradictionTimes);
  }

  /**
   * Writes {@code trace.html} and {@code trace.ndjson}.
   *
   * @param from start of the period to show, in nanoseconds since the run began
   * @param to its end
   * @return the number of log lines in that period that the page omits
   */
  public static int write(RecordedRun run, RunTrace trace, long from, long to)
      throws FileAccessException {
    RunFolder folder = run.folder();
    Path ndjsonFile = folder.path().resolve(NDJSON_FILE);
    try (Writer out = Files.newBufferedWriter(ndjsonFile)) {
      for (Iterator<String> jsonLines = TraceJsonLines.of(trace).iterator();
          jsonLines.hasNext(); ) {
        out.append(jsonLines.next()).append('\n');
      }
    } catch (IOException e) {
      throw FileAccessException.writeError(ndjsonFile, e);
    }
    List<OperationSpan> counterexample = readCounterexample(folder);
    Set<Long> rejectedOpIndices = new HashSet<>(VerdictJson.rejectedOpIndices(folder));
    // The checker may have rejected operations on several objects; keep the counterexample's.
    rejectedOpIndices.retainAll(counterexample.stream().map(OperationSpan::index).toList());
    TraceFocus focus = new TraceFocus(reasons(folder), counterexample, rejectedOpIndices, from, to);
    List<NodeLogs.Line> allLines = logs(run).linesBetween(from, to);
    List<NodeLogs.Line> shownLines = NodeActivity.nearestLines(allLines, anchorTimes(trace, focus));
    int omittedLines = allLines.size() - shownLines.size();
    folder.write(
        HTML_FILE,
        TracePage.of(run.info().test().name() + ": trace", trace, focus, shownLines, omittedLines));
    return omittedLines;
  }

  private static NodeLogs logs(RecordedRun run) {
    return NodeLogs.of(run.folder(), run.info(), run.history());
  }

  /**
   * The sentence that describes the contradiction or, if there is none, the first reasons for the
   * verdict.
   */
  private static List<String> reasons(RunFolder folder) throws FileAccessException {
    Optional<String> sentence = StatisticsJson.readContradictionSentence(folder);
    return sentence.isPresent()
        ? List.of(sentence.get())
        : VerdictJson.read(folder).stream()
            .flatMap(it -> it.verdict().reasons().stream())
            .limit(REASONS_MAX)
            .toList();
  }

  /**
   * The times around which to show log lines: the contradiction and the preceding faults. Without a
   * contradiction, uses the window's start and the following faults.
   */
  private static List<Long> anchorTimes(RunTrace trace, TraceFocus focus) {
    long endNanos =
        Math.clamp(
            focus.contradiction().isEmpty() ? focus.toNanos() : focus.contradictionEndNanos(),
            focus.fromNanos(),
            focus.toNanos());
    List<Long> anchorTimes =
        NodeActivity.anchorTimes(
            trace.faults(), focus.contradiction(), focus.fromNanos(), endNanos);
    if (focus.contradiction().isEmpty()) {
      Stream<Long> earliestFirst = anchorTimes.stream().filter(it -> it < endNanos).sorted();
      return Stream.concat(Stream.of(focus.fromNanos()), earliestFirst)
          .limit(ANCHOR_TIMES_MAX)
          .toList();
    }
    return anchorTimes.stream().sorted(Comparator.reverseOrder()).limit(ANCHOR_TIMES_MAX).toList();
  }

  /** The operations of the counterexample in the run's folder. */
  private static List<OperationSpan> readCounterexample(RunFolder folder)
      throws FileAccessException {
    Path file = folder.path().resolve("counterexample.jsonl");
    return Files.exists(file) ? OperationSpan.of(RunFolder.readHistory(file)) : List.of();
  }
}
