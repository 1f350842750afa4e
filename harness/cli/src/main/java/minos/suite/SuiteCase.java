package minos.suite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import minos.fault.ExcludedFaults;
import minos.fault.NamedFaults;
import minos.generate.Seed;
import minos.local.ShellText;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.suite.finding.CaseSetup;
import minos.text.MinosCommandName;
import minos.time.Durations;

/**
 * One test of a suite: the options of a run, and the expected verdict.
 *
 * @param suite the name of the suite
 * @param name unique in the suite
 * @param options the {@code minos run} options, by name without dashes; always includes the seed
 * @param expectation the verdict that counts as passed
 * @param isOptional whether to skip the case if it cannot run here
 * @param location the file and line that define the case: {@code smoke.yaml:12}
 * @param store the store's name in reports; defaults to the system name
 * @param validRunLimit for a case that expects a violation: how many runs may miss it, by ending
 *     valid, before Minos gives up
 * @param replay the earlier finding that this case replays; empty for a case from the suite's file
 */
public record SuiteCase(
    String suite,
    String name,
    Map<String, String> options,
    Expectation expectation,
    boolean isOptional,
    String location,
    String store,
    int validRunLimit,
    Optional<Replay> replay) {
  public static final String SYSTEM = "system";
  public static final String PROGRAM = "program";
  public static final String WORKLOAD = "workload";
  public static final String WORLD = "in";
  public static final String TIME = "time";
  public static final String SEED = "seed";

  public static final String FAULTS = "faults";
  static final String VAR = "var";
  static final String SWARM = "swarm";
  static final String SIMULATED = "sim";
  private static final Pattern GALLERY_SCRIPT = Pattern.compile("stores/[^/]+/bug-\\w+\\.json$");

  /** Large enough that an attempt rarely gets the seed of another case. */
  private static final long ATTEMPT_SEED_STEP = 1000;

  /** Matches the end of {@code my case [seed 3]}. */
  private static final Pattern SEED_IN_NAME = Pattern.compile(" ?\\[seed (-?\\d+)]$");

  /** Matches {@code part-seed=faults=3} (a separate seed for the faults) in a name or a title. */
  private static final Pattern PART_SEEDS = Pattern.compile(",? part[- ]seed[= ][\\w=,-]*\\w");

  /** The default duration, which titles omit. */
  private static final String DEFAULT_TIME = "30s";

  /** The verdict that counts as passed. */
  public enum Expectation {
    VALID,
    /** The case has a planted or known bug, which Minos must find. */
    INVALID
  }

  /**
   * Marks a case that replays the scenario of an earlier finding.
   *
   * @param usesWeakerFaults whether the replay uses weaker faults. A failure then indicates a
   *     different bug
   */
  public record Replay(String fingerprint, boolean usesWeakerFaults) {}

  /** Creates a case whose store has the name of its system. */
  public SuiteCase(
      String suite,
      String name,
      Map<String, String> options,
      Expectation expectation,
      boolean isOptional,
      String location) {
    this(
        suite,
        name,
        options,
        expectation,
        isOptional,
        location,
        options.getOrDefault(SYSTEM, ""),
        /* validRunLimit= */ 1,
        /* replay= */ Optional.empty());
  }

  /** A copy with another name for the store. */
  public SuiteCase withStoreName(String storeName) {
    return new SuiteCase(
        suite, name, options, expectation, isOptional, location, storeName, validRunLimit, replay);
  }

  public SuiteCase withReplay(Optional<Replay> newReplay) {
    return new SuiteCase(
        suite, name, options, expectation, isOptional, location, store, validRunLimit, newReplay);
  }

  /**
   * A copy with another value for an option. A name that was generated from the options is
   * regenerated.
   */
  public SuiteCase with(String option, String value) {
    Map<String, String> newOptions = new LinkedHashMap<>(options);
    newOptions.put(option, value);
    String renamed = hasGeneratedName() ? SuitePlan.caseName(newOptions) : name;
    return new SuiteCase(
        suite,
        renamed,
        CaseMatrix.withSeedLast(newOptions),
        expectation,
        isOptional,
        location,
        store,
        validRunLimit,
        replay);
  }

  /** The values that the {@code var} option gives to variables of the store's description. */
  public Map<String, String> variables() {
    return option(VAR).isEmpty()
        ? Map.of()
        : RunDescription.EMPTY.withParsed(RunOptions.VAR, option(VAR)).get(RunOptions.VAR);
  }

  public SuiteCase withVariables(Map<String, String> values) {
    return values.equals(variables()) ? this : with(VAR, RunOptions.VAR.print(values));
  }

  /** A copy in which each unset variable gets a random choice, drawn from the case's seed. */
  public SuiteCase withRandomVariables(Map<String, List<String>> choicesByVariable) {
    Seed seed = new Seed(seed());
    Map<String, String> values = new TreeMap<>(variables());
    choicesByVariable.forEach(
        (variable, choices) -> values.putIfAbsent(variable, seed.child(variable).pick(choices)));
    return withVariables(values);
  }

  /** A copy that may run several times until it finds its bug. */
  public SuiteCase withValidRunLimit(int maxAttempts) {
    return new SuiteCase(
        suite, name, options, expectation, isOptional, location, store, maxAttempts, replay);
  }

  /**
   * A copy for the next attempt to find the bug. Each attempt has a different seed, since the same
   * faults at the same times may miss the bug again.
   *
   * @param missedAttempts the number of attempts that missed the bug
   */
  public SuiteCase forNextAttempt(int missedAttempts) {
    if (missedAttempts == 0) {
      return this;
    }
    Map<String, String> newOptions = new LinkedHashMap<>(options);
    long seed = seed() + missedAttempts * ATTEMPT_SEED_STEP;
    newOptions.put(SEED, Long.toString(seed));
    String renamed = name.replace("[seed " + option(SEED) + "]", "[seed " + seed + "]");
    return new SuiteCase(
        suite,
        renamed,
        newOptions,
        expectation,
        isOptional,
        location,
        store,
        validRunLimit,
        replay);
  }

  /**
   * Whether the case must find a known bug of its store, and no other bug. The system of such a
   * case has a version, as in {@code nats@2.9.10}. A script of the gallery stands for its own bug.
   */
  boolean expectsKnownBug() {
    return expectation == Expectation.INVALID
        && option(SYSTEM).contains("@")
        && !GALLERY_SCRIPT.matcher(options.getOrDefault(RunOptions.FAULT_SCRIPT.name(), "")).find();
  }

  /** Returns {@code <suite>.<system>.<workload>}, the {@code classname} in {@code suite.json}. */
  public String systemAndWorkloadId() {
    return suite + "." + options.get(SYSTEM) + "." + options.get(WORKLOAD);
  }

  /** Returns {@code <suite>.<store>.<workload>}, the {@code classname} in {@code junit.xml}. */
  public String storeAndWorkloadId() {
    return suite + "." + store.replace('.', '-') + "." + options.get(WORKLOAD);
  }

  /**
   * Describes the case in words: {@code register, partition + kill, 3 nodes, seed 1}. Names all
   * options that differ from the default, so that titles are unique in a suite.
   */
  public String title() {
    return hasGeneratedName()
        ? String.join(", ", titleParts())
        : SEED_IN_NAME.matcher(name).replaceFirst(", seed $1");
  }

  boolean hasGeneratedName() {
    return name.equals(SuitePlan.caseName(options));
  }

  /** The title without the seeds. */
  public String titleWithoutSeeds() {
    return withoutPartSeeds(title().replaceFirst(", seed -?\\d+$", ""));
  }

  /**
   * Whether a pattern matches the name in {@code junit.xml} or in {@code suite.json}.
   *
   * @param pattern {@code <classname> <name>}, where {@code *} stands for anything
   */
  public boolean matchesName(String pattern) {
    // Quotes everything except the asterisks.
    String regex = "\\Q" + pattern.replace("*", "\\E.*\\Q") + "\\E";
    return Pattern.matches(regex, storeAndWorkloadId() + " " + title())
        || Pattern.matches(regex, systemAndWorkloadId() + " " + name);
  }

  /** The name without the seeds. */
  public String nameWithoutSeeds() {
    return withoutPartSeeds(SEED_IN_NAME.matcher(name).replaceFirst(""));
  }

  private static String withoutPartSeeds(String text) {
    return PART_SEEDS.matcher(text).replaceFirst("");
  }

  public String option(String name) {
    return options.getOrDefault(name, "");
  }

  public CaseSetup setup() {
    return CaseSetup.of(option(WORKLOAD), option(RunOptions.NODES.name()), variables());
  }

  public long seed() {
    return Long.parseLong(option(SEED));
  }

  /** How long the load runs. */
  public Duration time() {
    return Durations.parse(option(TIME));
  }

  /** The names in {@code --faults}; none if a script has the faults. */
  public List<String> faults() {
    return option(FAULTS).isEmpty() ? List.of() : NamedFaults.splitNames(option(FAULTS));
  }

  /** A copy that excludes a group of faults. */
  public SuiteCase withoutFaults(String group) {
    return with(FAULTS, ExcludedFaults.appendExclusion(option(FAULTS), group));
  }

  /** Whether the case runs in the simulation. */
  public boolean isSimulated() {
    return option(WORLD).equals(SIMULATED);
  }

  /** The options as arguments of {@code minos run}. */
  public List<String> arguments() {
    return RunOptions.arguments(options);
  }

  /**
   * The command that runs only this case; reports of finished runs show {@link CaseReport#command}
   * instead.
   */
  public String command() {
    return MinosCommandName.get() + " run " + ShellText.quoteAll(arguments());
  }

  private List<String> titleParts() {
    List<String> titleParts = new ArrayList<>();
    titleParts.add(option(WORKLOAD));
    String faults = option("faults");
    if (!faults.isEmpty()) {
      titleParts.add(faults.equals("none") ? "no faults" : faults.replace(",", " + "));
    }
    String nodes = option("nodes");
    titleParts.add(nodes.equals("1") ? "1 node" : nodes + " nodes");
    if (!option(TIME).equals(DEFAULT_TIME)) {
      titleParts.add(options.get(TIME));
    }
    String world = option(WORLD);
    if (world.equals("docker")) {
      titleParts.add("in containers");
    } else if (world.equals("process") && !options.containsKey(PROGRAM)) {
      titleParts.add("as processes");
    }
    options.forEach((option, value) -> {
      if (!SuitePlan.BASIC_OPTIONS.contains(option) && !option.equals(PROGRAM)) {
        titleParts.add(option.replace('-', ' ').toLowerCase(Locale.ROOT) + " " + value);
      }
    });
    titleParts.add("seed " + options.get(SEED));
    return titleParts;
  }
}
