package minos.cli.suite;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minos.check.Limits;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cli.options.CheckLimitOptions;
import minos.cli.options.OptionConverters;
import minos.cli.options.TestOptions;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.run.Test;
import minos.run.Workload;
import minos.suite.SuiteCase;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/** Parses the options of cases as {@code minos run} would. */
public final class CaseParser {
  private final InstalledExtensions catalogue;
  private final Map<Map<String, String>, RunnableCase> parsed = new HashMap<>();
  private final Map<List<String>, SystemUnderTest> systems = new HashMap<>();

  /**
   * A case whose options have been validated.
   *
   * @param options as in the file
   */
  record RunnableCase(
      TestOptions options, Limits limits, SystemUnderTest system, Workload workload, World world) {

    /**
     * Creates the test, with the faults that its store supports where the case runs.
     *
     * @throws BadArguments if a fault cannot be had there
     */
    Test test(long seed) throws BadArguments {
      return options.test(world, seed, system);
    }
  }

  /** The options of a run that a suite can set. */
  @Command
  private static final class CaseArguments {
    @Mixin private TestOptions test = new TestOptions();
    @Mixin private CheckLimitOptions limits = new CheckLimitOptions();
  }

  CaseParser(InstalledExtensions catalogue) {
    this.catalogue = catalogue;
  }

  /** The options that a suite can set; its clusters are never kept. */
  public static List<String> optionNames() {
    return new CommandLine(new CaseArguments())
        .getCommandSpec().options().stream()
            .map(option -> option.longestName().substring("--".length()))
            .filter(name -> !name.equals("keep"))
            .toList();
  }

  /**
   * The named system with the user's own program, if any; creates each one once.
   *
   * @param program as in {@code --program}; empty for none
   */
  SystemUnderTest system(String name, String program) throws BadArguments {
    List<String> key = List.of(name, program);
    SystemUnderTest system = systems.get(key);
    if (system == null) {
      system = catalogue.system(name, TestOptions.words(program));
      systems.put(key, system);
    }
    return system;
  }

  /** Adds the name of the store to the case. */
  SuiteCase withStoreName(SuiteCase one) throws BadArguments {
    return one.withStoreName(
        system(one.option(SuiteCase.SYSTEM), one.option(SuiteCase.PROGRAM)).storeName());
  }

  /**
   * Parses a case, once for all cases that differ only in their seeds.
   *
   * @throws BadArguments with file and line
   */
  RunnableCase parse(SuiteCase one) throws BadArguments {
    Map<String, String> options = new LinkedHashMap<>(one.options());
    options.remove(SuiteCase.SEED);
    RunnableCase meaning = parsed.get(options);
    if (meaning == null) {
      try {
        meaning = parseOptions(one);
      } catch (BadArguments | ParameterException e) {
        throw new BadArguments(
            one.where() + ": " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
      }
      parsed.put(options, meaning);
    }
    return meaning;
  }

  private RunnableCase parseOptions(SuiteCase one) throws BadArguments {
    CaseArguments words = new CaseArguments();
    CommandLine line = OptionConverters.readBy(new CommandLine(words));
    CommandLine.ParseResult unused = line.parseArgs(one.arguments().toArray(String[]::new));
    SystemUnderTest system =
        words.test.use(system(one.option(SuiteCase.SYSTEM), one.option(SuiteCase.PROGRAM)));
    Workload workload = catalogue.workload(words.test.workload(system), system);
    words.test.validate(system);
    words.test.load.validateSettings(workload);
    words.test.addDefaults(system, workload);
    World world = words.test.world;
    if (world == null || !system.worlds().contains(world)) {
      throw new BadArguments(
          system.name() + " does not run in " + one.option(SuiteCase.WORLD) + "; change 'in'");
    }
    if (words.test.nodes(system) > 1 && !system.hasPeers()) {
      throw new BadArguments(
          "the servers of %s have no peers, so each is a separate store; write 'nodes: 1'"
              .formatted(system.name()));
    }
    if (one.isSimulated()) {
      Test unusedToo = words.test.test(world, 0, system);
    }
    return new RunnableCase(words.test, words.limits.limits(), system, workload, world);
  }
}
