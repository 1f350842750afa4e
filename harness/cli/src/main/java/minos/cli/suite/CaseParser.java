package minos.cli.suite;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cli.options.ResolvedRun;
import minos.cli.options.ShortRepeatCommand;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.run.RunOption;
import minos.run.RunOptions;
import minos.run.Test;
import minos.store.DescribedStoreSystem;
import minos.store.description.StoreDescription;
import minos.store.description.StoreWorkloads;
import minos.suite.SuiteCase;

/** Parses the options of cases as {@code minos run} would. */
public final class CaseParser {
  private final InstalledExtensions extensions;
  private final Map<Map<String, String>, ResolvedRun> runCache = new HashMap<>();
  private final Map<List<String>, SystemUnderTest> systemCache = new HashMap<>();

  CaseParser(InstalledExtensions extensions) {
    this.extensions = extensions;
  }

  /**
   * The options that a suite file can set. The suite itself controls cluster cleanup and early
   * stopping.
   */
  public static List<String> optionNames() {
    return RunOptions.allBut(RunOptions.KEEP, RunOptions.FAIL_FAST).stream()
        .map(RunOption::name)
        .toList();
  }

  /**
   * Returns the named system with the user's program, if any; cached.
   *
   * @param program as in {@code --program}; empty for none
   */
  SystemUnderTest system(String name, String program) throws BadArguments {
    List<String> key = List.of(name, program);
    SystemUnderTest system = systemCache.get(key);
    if (system == null) {
      system = extensions.system(name, ResolvedRun.splitCommand(program));
      systemCache.put(key, system);
    }
    return system;
  }

  SystemUnderTest system(SuiteCase testCase) throws BadArguments {
    return system(testCase.option(SuiteCase.SYSTEM), testCase.option(SuiteCase.PROGRAM));
  }

  /** Whether the case's workload exists but is unsupported by its store. */
  boolean lacksWorkload(SuiteCase testCase) throws BadArguments {
    String workload = testCase.option(RunOptions.WORKLOAD.name());
    return StoreWorkloads.isInstalled(workload) && system(testCase).refuses(workload).isPresent();
  }

  StoreDescription.SuiteSettings suiteSettings(SuiteCase testCase) throws BadArguments {
    return system(testCase) instanceof DescribedStoreSystem store
        ? store.suiteSettings()
        : StoreDescription.SuiteSettings.NONE;
  }

  ShortRepeatCommand repeatCommandBuilder() {
    return new ShortRepeatCommand(extensions);
  }

  /** Adds the name of the store to the case. */
  SuiteCase withStoreName(SuiteCase testCase) throws BadArguments {
    return testCase.withStoreName(system(testCase).storeName());
  }

  /**
   * Parses a case. Cases that differ only in their seeds share a cached result.
   *
   * @throws BadArguments with the file and line of the error
   */
  ResolvedRun parse(SuiteCase testCase) throws BadArguments {
    try {
      return resolve(testCase);
    } catch (BadArguments e) {
      throw new BadArguments(
          testCase.location()
              + ": "
              + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
    }
  }

  /** Like {@link #parse}, but error messages omit the file and line. */
  ResolvedRun resolve(SuiteCase testCase) throws BadArguments {
    Map<String, String> optionValues = new LinkedHashMap<>(testCase.options());
    optionValues.remove(SuiteCase.SEED);
    ResolvedRun run = runCache.get(optionValues);
    if (run == null) {
      run = ResolvedRun.of(ResolvedRun.parse(optionValues), system(testCase), extensions);
      requireRunnable(run);
      runCache.put(optionValues, run);
    }
    return run;
  }

  private static void requireRunnable(ResolvedRun run) throws BadArguments {
    SystemUnderTest system = run.system();
    World world = run.options().get(RunOptions.WORLD);
    BadArguments.unless(
        system.worlds().contains(world),
        system.name() + " does not run in " + world.label() + "; change 'in'");
    BadArguments.unless(
        run.nodes() == 1 || system.hasPeers(),
        "the servers of %s have no peers, so each is a separate store; write 'nodes: 1'"
            .formatted(system.name()));
    if (world.hasVirtualTime()) {
      // Throws if the simulation does not support an option or a fault.
      Test unused = run.toTest(world, /* seed= */ 0);
    }
  }
}
