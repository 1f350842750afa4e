package minos.cli.suite;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.options.ResolvedRun;
import minos.cluster.World;
import minos.quarantine.Quarantine;
import minos.results.FileAccessException;
import minos.run.RunDescription;
import minos.run.RunOption;
import minos.run.RunOptions;
import minos.suite.StoreOverride;
import minos.suite.Suite;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import minos.suite.file.SuiteParser;
import minos.yaml.MalformedYamlException;

/**
 * Loads a suite from a file, or by the name of one that comes with Minos, and rejects mistakes in
 * it.
 */
final class SuiteLoader {
  /** More than any date such as 20270131, and small enough for seeds to fit into a long. */
  private static final long NIGHT_MAX = 999_999_999;

  private SuiteLoader() {}

  /**
   * A suite whose cases have been validated.
   *
   * @param seeds where they come from, in one line; empty if they are those of the file or of the
   *     user
   * @param quarantine of the file and of the descriptions
   */
  record Loaded(
      String file,
      Suite suite,
      SuitePlan plan,
      Optional<String> seeds,
      List<Quarantine> quarantine) {}

  /**
   * @param named a file, or {@code smoke} for the shipped {@code smoke.yaml}
   * @param asked the night whose seeds the matrices get; empty to leave that to the file
   * @param choice the store to test instead of the one in the file
   * @throws BadArguments with file, line, mistake and advice
   */
  static Loaded load(String named, Optional<Long> asked, CaseParser options, StoreOverride choice)
      throws BadArguments, FileAccessException {
    long night = asked.orElse(0L);
    if (night < 0 || night > NIGHT_MAX) {
      throw new BadArguments("--night %d: must be from 0 to %d".formatted(night, NIGHT_MAX));
    }
    SuiteSource source = SuiteSource.find(named);
    SuiteParser reader =
        new SuiteParser(
            new SuiteParser.Options(CaseParser.optionNames(), usual()), source.neighbours());

    try {
      Suite suite = reader.read(source.file(), source.text());
      SuitePlan plan = SuitePlan.of(suite);
      requireRunnable(plan, suite.mustRun().share() < 1, choice, options);
      rejectUnmatchedPatterns(
          source.file(),
          suite,
          withStoreNames(plan, options),
          withStoreNames(plan.withStore(choice), options));
      Optional<CurrentCommit> commit =
          asked.isEmpty() && suite.seedsFromCommit()
              ? CurrentCommit.find(System.getenv(), Path.of(""))
              : Optional.empty();
      Suite tonight = suite.forNight(commit.map(CurrentCommit::night).orElse(night));
      SuitePlan chosen = withStoreNames(SuitePlan.of(tonight).withStore(choice), options);
      return new Loaded(
          source.file(),
          tonight,
          suite.drawsVariables() ? withDrawnVariables(chosen, options) : chosen,
          commit.map(CurrentCommit::inWords),
          quarantine(suite, chosen, options));
    } catch (MalformedYamlException | SuitePlan.DuplicateCase e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Rejects mistakes in the file. A case that only the chosen store does not support is not a
   * mistake.
   *
   * @param expectsSkips whether the file is meant for stores that lack some of its workloads
   */
  private static void requireRunnable(
      SuitePlan plan, boolean expectsSkips, StoreOverride choice, CaseParser options)
      throws BadArguments {
    Optional<BadArguments> unserved = Optional.empty();
    boolean canRun = false;
    for (SuiteCase ofFile : plan.cases()) {
      Optional<SuiteCase> chosen = choice.applyTo(ofFile);
      Optional<BadArguments> obstacle = chosen.flatMap(one -> obstacle(one, options));
      if (obstacle.isPresent()
          && !(expectsSkips && options.lacksWorkload(ofFile))
          && (choice.isNone() || obstacle(ofFile, options).isPresent())) {
        throw obstacle.get();
      }
      canRun |= chosen.isPresent() && obstacle.isEmpty();
      unserved = unserved.or(() -> obstacle);
    }
    if (!canRun) {
      throw unserved.orElseGet(() ->
          new BadArguments(
              "suite "
                  + plan.suite()
                  + " only plants bugs in the store that its file names; choose another suite for"
                  + " your store"));
    }
  }

  private static Optional<BadArguments> obstacle(SuiteCase one, CaseParser options) {
    try {
      ResolvedRun unused = options.parse(one);
      return Optional.empty();
    } catch (BadArguments e) {
      return Optional.of(e);
    }
  }

  private static SuitePlan withStoreNames(SuitePlan plan, CaseParser options) throws BadArguments {
    List<SuiteCase> cases = new ArrayList<>();
    for (SuiteCase one : plan.cases()) {
      cases.add(options.withStoreName(one));
    }
    return new SuitePlan(plan.suite(), List.copyOf(cases));
  }

  private static SuitePlan withDrawnVariables(SuitePlan plan, CaseParser options)
      throws BadArguments {
    List<SuiteCase> cases = new ArrayList<>();
    for (SuiteCase one : plan.cases()) {
      cases.add(one.drawing(options.described(one).varied()));
    }
    return new SuitePlan(plan.suite(), List.copyOf(cases));
  }

  private static List<Quarantine> quarantine(Suite suite, SuitePlan plan, CaseParser options)
      throws BadArguments {
    Set<Quarantine> all = new LinkedHashSet<>(suite.quarantine());
    for (SuiteCase one : plan.cases()) {
      all.addAll(options.described(one).quarantine());
    }
    return List.copyOf(all);
  }

  private static void rejectUnmatchedPatterns(
      String file, Suite suite, SuitePlan ofFile, SuitePlan chosen) throws BadArguments {
    List<SuiteCase> cases =
        Stream.concat(ofFile.cases().stream(), chosen.cases().stream()).toList();
    for (String named : suite.mustRun().cases()) {
      if (cases.stream().noneMatch(one -> one.matchesName(named))) {
        throw new BadArguments(
            "%s: no case matches '%s' in 'must-run'; write '<classname> <name>' as in junit.xml, with * for any text"
                .formatted(file, named));
      }
    }
    for (Quarantine entry : suite.quarantine()) {
      if (entry.target() instanceof Quarantine.Cases(String pattern)
          && cases.stream().noneMatch(one -> one.matchesName(pattern))) {
        throw new BadArguments(
            "%s: no case matches '%s'; write '<classname> <name>' as in junit.xml, with * for any text, or remove the entry"
                .formatted(entry.where(), pattern));
      }
    }
  }

  /** Default options of cases: the same for every store, simulated and with seed 1. */
  private static Map<String, String> usual() {
    RunDescription usual =
        RunDescription.EMPTY.with(RunOptions.IN, World.SIM).with(RunOptions.SEED, 1L);
    for (RunOption<?> named :
        List.of(
            RunOptions.SYSTEM,
            RunOptions.WORKLOAD,
            RunOptions.FAULTS,
            RunOptions.NODES,
            RunOptions.TIME)) {
      usual = usual.withItsDefault(named);
    }
    return usual.texts();
  }
}
