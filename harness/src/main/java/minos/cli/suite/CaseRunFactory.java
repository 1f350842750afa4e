package minos.cli.suite;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.knossos.Knossos;
import minos.cli.BadArguments;
import minos.cli.options.ResolvedRun;
import minos.cli.options.SecondOpinionOptions;
import minos.cluster.CallHits;
import minos.cluster.World;
import minos.results.FileAccessException;
import minos.run.RunOptions;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import org.jspecify.annotations.Nullable;

/** Creates runs of cases: in this process, unless they need a Docker engine that the user named. */
final class CaseRunFactory {
  private final CaseParser options;
  private final SecondOpinionOptions secondOpinion;
  private final Optional<Knossos> knossos;
  private final Path results;
  private final SuiteFolder folder;
  private final boolean chosen;
  private final CallHits hits = new CallHits();
  private final Deque<String> free;
  private final Map<Integer, String> inUse = new HashMap<>();
  private final CasePrerequisiteCheck obstacles;
  private @Nullable Map<String, Instant> earlier;

  /**
   * @param knossos shared by the cases that run in this process; empty if only Minos checks
   * @param engines Docker engines, each for one run at a time; empty for the default engine
   */
  CaseRunFactory(
      CaseParser options,
      SecondOpinionOptions secondOpinion,
      Optional<Knossos> knossos,
      Path results,
      SuiteFolder folder,
      List<String> engines) {
    this.options = options;
    this.secondOpinion = secondOpinion;
    this.knossos = knossos;
    this.obstacles = new CasePrerequisiteCheck(options);
    this.results = results;
    this.folder = folder;
    this.chosen = !engines.isEmpty();
    this.free = new ArrayDeque<>(engines);
  }

  /**
   * Why the case cannot run here; engines that the user named are not tested, since each run
   * reports their failures.
   */
  Optional<String> unavailable(SuiteCase one) {
    return chosen && one.option(SuiteCase.WORLD).equals(World.DOCKER.label())
        ? Optional.empty()
        : obstacles.of(one);
  }

  /** Whether another cluster of its store can run on this machine at the same time. */
  boolean runsSideBySide(SuiteCase one) throws BadArguments {
    ResolvedRun resolved = options.parse(one);
    return resolved.system().runsSideBySide(resolved.options().get(RunOptions.IN));
  }

  CaseRun start(int index, SuiteCase one, int attempt) throws FileAccessException, BadArguments {
    if (one.isSimulated() || !chosen) {
      return new LocalCaseRun(
          options.parse(one), Long.parseLong(one.option(SuiteCase.SEED)), results, knossos, hits);
    }
    String engine = free.removeFirst();
    inUse.put(index, engine);
    return new ProcessCaseRun(
        one,
        secondOpinion.argumentsFor(options.parse(one).workload()),
        results,
        engine,
        folder.log(index, attempt));
  }

  /** Makes the Docker engine of a finished run available for the next. */
  void release(int index) {
    String engine = inUse.remove(index);
    if (engine != null) {
      free.addLast(engine);
    }
  }

  /** Adds the time at which a violation was first seen. */
  CaseRunResult withFirstSeen(CaseRunResult attempt) throws FileAccessException {
    if (attempt.finding().isEmpty()) {
      return attempt;
    }
    if (earlier == null) {
      earlier = knownViolations();
    }
    CaseRunResult.Finding finding = attempt.finding().get();
    Instant first = earlier.get(finding.fingerprint());
    return first == null ? attempt : attempt.with(finding.firstSeen(first));
  }

  /** Maps the fingerprint of each known violation to the start of the first suite that found it. */
  private Map<String, Instant> knownViolations() throws FileAccessException {
    Map<String, Instant> seen = new HashMap<>();
    for (SuiteFolder each : folder.others()) {
      each.readIfPossible().ifPresent(report -> remember(report, seen));
    }
    return seen;
  }

  private static void remember(SuiteReport report, Map<String, Instant> seen) {
    for (CaseReport one : report.cases()) {
      one.finding().ifPresent(found -> seen.putIfAbsent(found.fingerprint(), report.started()));
    }
  }
}
