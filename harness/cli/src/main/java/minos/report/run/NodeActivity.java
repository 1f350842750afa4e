package minos.report.run;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.fault.FaultRecord;
import minos.outcome.RunCheck;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.logs.LeadershipReader;
import minos.results.logs.NodeLogs;
import minos.trace.TracedNodeEvent;

/**
 * States and log lines of the nodes in a run.
 *
 * @param nodes the states of each node
 * @param log all nodes' lines in time order. They cover the consistency violation, the store's
 *     failure, or the end of the run
 * @param omittedLines the number of lines left out of that period
 */
public record NodeActivity(List<NodeStates> nodes, List<NodeLogs.Line> log, int omittedLines) {
  public static final NodeActivity NONE = new NodeActivity(List.of(), List.of(), 0);

  private static final long MARGIN_NANOS = 2_000_000_000L;
  private static final long LOOKBACK_MAX_NANOS = 30_000_000_000L;
  private static final int LINES_MAX = 400;

  /**
   * Reads the node states and the relevant log lines of a run.
   *
   * @param run the report, which still lacks its node activity
   */
  public static NodeActivity read(RunReport run) throws FileAccessException {
    FinishedRun finished = run.finished();
    List<String> names = run.test().nodeNames();
    List<TracedNodeEvent> leadership =
        TracedNodeEvent.extractFrom(
            LeadershipReader.read(finished.folder(), finished.info(), finished.history()));
    List<NodeStates> nodes =
        NodeStates.of(names, finished.faults(), leadership, run.spans(), run.endNanos()).stream()
            .map(node ->
                node.withCrashes(
                    run.outcome().findingsOf(RunCheck.NODES), run.spans(), run.endNanos()))
            .toList();
    if (run.outcome().validity() == Validity.VALID) {
      return new NodeActivity(nodes, /* log= */ List.of(), /* omittedLines= */ 0);
    }
    OptionalLong storeFailureNanos = run.failingSinceNanos();
    long detectedNanos = run.contradiction().map(Contradiction::endNanos).orElse(run.endNanos());
    long leadUpStartNanos = run.contradiction().map(Story::startNanos).orElse(run.endNanos());
    NodeLogs logs = NodeLogs.of(finished.folder(), finished.info(), finished.history());
    List<NodeLogs.Line> lines =
        storeFailureNanos.isPresent()
            ? logs.linesBetween(
                storeFailureNanos.getAsLong() - MARGIN_NANOS, run.endNanos() + MARGIN_NANOS)
            : logs.linesBetween(
                Math.max(leadUpStartNanos - MARGIN_NANOS, detectedNanos - LOOKBACK_MAX_NANOS),
                detectedNanos + MARGIN_NANOS);
    List<Long> anchorTimes =
        storeFailureNanos.isPresent()
            ? List.of(storeFailureNanos.getAsLong())
            : anchorTimes(
                finished.faults(),
                run.contradiction().map(Contradiction::operations).orElse(List.of()),
                leadUpStartNanos,
                detectedNanos);
    List<NodeLogs.Line> shown = nearestLines(lines, anchorTimes);
    return new NodeActivity(nodes, shown, lines.size() - shown.size());
  }

  /**
   * The times between {@code from} and {@code to} around which to show log lines: the ends of the
   * operations, the starts and ends of the faults, and {@code to} itself.
   */
  public static List<Long> anchorTimes(
      List<FaultRecord> faults, List<OperationSpan> operations, long from, long to) {
    return Stream.of(
            Stream.of(to),
            operations.stream().map(OperationSpan::lastKnownTime),
            faults.stream()
                .flatMap(fault -> Stream.of(fault.injectedNanos(), fault.healedNanos()))
                .filter(Objects::nonNull))
        .<Long>flatMap(times -> times)
        .filter(nanos -> nanos >= from && nanos <= to)
        .toList();
  }

  /** Limits the number of lines, keeping about equally many around each anchor time. */
  public static List<NodeLogs.Line> nearestLines(
      List<NodeLogs.Line> lines, List<Long> anchorTimes) {
    int[] anchorIndexes =
        anchorTimes.stream()
            .mapToInt(moment -> (int) lines.stream().filter(line -> line.nanos() <= moment).count())
            .toArray();
    return IntStream.range(0, lines.size())
        .boxed()
        .sorted(Comparator.comparingInt(index -> distanceToNearestAnchor(index, anchorIndexes)))
        .limit(LINES_MAX)
        .sorted()
        .map(lines::get)
        .toList();
  }

  private static int distanceToNearestAnchor(int index, int[] anchorIndexes) {
    return IntStream.of(anchorIndexes).map(anchor -> Math.abs(anchor - index)).min().orElse(index);
  }
}
