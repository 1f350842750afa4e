package minos.cli.suite;

import java.nio.file.Path;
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
import minos.cluster.World;
import minos.fault.ExcludedFaults;
import minos.fault.Situation;
import minos.generate.Seed;
import minos.results.FileAccessException;
import minos.run.RunOptions;
import minos.run.StoreMemory;
import minos.suite.SuiteCase;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.PassedRuns;

/** Creates runs of cases: in this process, unless they need a Docker engine that the user named. */
final class CaseRunFactory {
  private final CaseParser options;
  private final SecondOpinionOptions secondOpinion;
  private final Optional<Knossos> knossos;
  private final Path results;
  private final SuiteFolder folder;
  private final boolean chosen;
  private final Map<String, StoreMemory> memories = new HashMap<>();
  private final Deque<String> free;
  private final Map<Integer, String> inUse = new HashMap<>();
  private final CasePrerequisiteCheck obstacles;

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
          options.parse(one),
          Long.parseLong(one.option(SuiteCase.SEED)),
          results,
          knossos,
          memoryOf(one.store()),
          options.repeatCommands());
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

  /** Lets the runs aim at the situations that earlier nights have reached least often. */
  void recall(FindingMemory nights) {
    for (PassedRuns night : nights.passed()) {
      for (Situation situation : Situation.values()) {
        memoryOf(night.store())
            .addSituation(situation, night.reached().getOrDefault(situation.label(), 0));
      }
    }
  }

  private StoreMemory memoryOf(String store) {
    return memories.computeIfAbsent(store, any -> new StoreMemory());
  }

  /** Makes the Docker engine of a finished run available for the next. */
  void release(int index) {
    String engine = inUse.remove(index);
    if (engine != null) {
      free.addLast(engine);
    }
  }

  /**
   * A copy of a case that lacks one group of faults of each trigger, as far as it has other faults.
   * Its seed chooses the group, so that each is still tested without the others.
   */
  SuiteCase without(List<List<String>> triggers, SuiteCase one) {
    if (one.option(SuiteCase.FAULTS).isEmpty() || one.expects() != SuiteCase.Expectation.VALID) {
      return one;
    }
    SuiteCase behind = one;
    for (List<String> groups : triggers) {
      String group = new Seed(Long.parseLong(one.option(SuiteCase.SEED))).pick(groups);
      SuiteCase fewer =
          behind.with(SuiteCase.FAULTS, ExcludedFaults.add(behind.option(SuiteCase.FAULTS), group));
      behind = obstacles.of(fewer).isEmpty() ? fewer : behind;
    }
    return behind;
  }
}
