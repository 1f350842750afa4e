package minos.suite;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import minos.generate.Seed;
import minos.local.ShellText;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.text.MinosCommandName;

/**
 * One test of a suite: the options of a run, and the expected verdict.
 *
 * @param suite the name of the suite
 * @param name unique in the suite
 * @param options of {@code minos run}, by name without dashes; the seed is always among them
 * @param expects the verdict that counts as passed
 * @param ifAvailable whether to skip the case if its world is not available
 * @param where file and line that asked for it: {@code smoke.yaml:12}
 * @param store the name of the store in reports: that in its file, or else that of the system
 * @param attempts number of runs of which at least one must find an expected violation; more than 1
 *     if a bug shows only in some runs
 * @param replay empty for a case of the suite's file
 */
public record SuiteCase(
    String suite,
    String name,
    Map<String, String> options,
    Expectation expects,
    boolean ifAvailable,
    String where,
    String store,
    int attempts,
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

  /** So many that the seed of an attempt is rarely that of another case. */
  private static final long SEEDS_BETWEEN_ATTEMPTS = 1000;

  private static final Pattern SEED_IN_NAME = Pattern.compile(" ?\\[seed -?\\d+]$");

  /** Seeds of single parts, as they stand in names and in titles. */
  private static final Pattern PART_SEEDS = Pattern.compile(",? part[- ]seed[= ][\\w=,-]*\\w");

  /** The verdict that counts as passed. */
  public enum Expectation {
    VALID,
    /** The case has a planted flaw, which Minos must find. */
    INVALID
  }

  /**
   * Marks the scenario of an earlier finding.
   *
   * @param isWeakened whether it has weaker faults, so that a failure would be another bug
   */
  public record Replay(String fingerprint, boolean isWeakened) {}

  /** Creates a case whose store has the name of its system. */
  public SuiteCase(
      String suite,
      String name,
      Map<String, String> options,
      Expectation expects,
      boolean ifAvailable,
      String where) {
    this(
        suite,
        name,
        options,
        expects,
        ifAvailable,
        where,
        options.getOrDefault(SYSTEM, ""),
        1,
        Optional.empty());
  }

  /** A copy with another name for the store. */
  public SuiteCase withStoreName(String named) {
    return new SuiteCase(
        suite, name, options, expects, ifAvailable, where, named, attempts, replay);
  }

  public SuiteCase withReplay(Optional<Replay> other) {
    return new SuiteCase(suite, name, options, expects, ifAvailable, where, store, attempts, other);
  }

  /** A copy with another value of an option; a name that was made of the options follows. */
  public SuiteCase with(String option, String value) {
    Map<String, String> others = new LinkedHashMap<>(options);
    others.put(option, value);
    String renamed = name.equals(SuitePlan.name(options)) ? SuitePlan.name(others) : name;
    return new SuiteCase(
        suite,
        renamed,
        CaseMatrix.seedLast(others),
        expects,
        ifAvailable,
        where,
        store,
        attempts,
        replay);
  }

  /** The values in its option {@code var}. */
  public Map<String, String> variables() {
    return option(VAR).isEmpty()
        ? Map.of()
        : RunDescription.EMPTY.withText(RunOptions.VAR, option(VAR)).get(RunOptions.VAR);
  }

  public SuiteCase withVariables(Map<String, String> values) {
    return values.equals(variables()) ? this : with(VAR, RunOptions.VAR.print(values));
  }

  /** A copy in which its seed has drawn each of some variables, unless it has a value for it. */
  public SuiteCase drawing(Map<String, List<String>> varied) {
    Seed seed = new Seed(Long.parseLong(option(SEED)));
    Map<String, String> values = new TreeMap<>(variables());
    varied.forEach((variable, all) -> values.putIfAbsent(variable, seed.child(variable).pick(all)));
    return withVariables(values);
  }

  /** A copy that may run several times until it finds its bug. */
  public SuiteCase withAttempts(int most) {
    return new SuiteCase(suite, name, options, expects, ifAvailable, where, store, most, replay);
  }

  /**
   * A copy for the next attempt to find its bug: each has another seed, since the same faults at
   * the same times may miss it again.
   *
   * @param missed number of attempts that did not find it
   */
  public SuiteCase afterMissed(int missed) {
    if (missed == 0) {
      return this;
    }
    Map<String, String> others = new LinkedHashMap<>(options);
    long seed = Long.parseLong(option(SEED)) + missed * SEEDS_BETWEEN_ATTEMPTS;
    others.put(SEED, Long.toString(seed));
    String renamed = name.replace("[seed " + option(SEED) + "]", "[seed " + seed + "]");
    return new SuiteCase(
        suite, renamed, others, expects, ifAvailable, where, store, attempts, replay);
  }

  /**
   * Whether it must find a bug that its store is known for, and no other: its system has a version,
   * as in {@code nats@2.9.10}.
   */
  boolean expectsKnownBug() {
    return expects == Expectation.INVALID && option(SYSTEM).contains("@");
  }

  /** The class name for JUnit reports: {@code <suite>.<system>.<workload>}. */
  public String classname() {
    return suite + "." + options.get(SYSTEM) + "." + options.get(WORKLOAD);
  }

  /** The class name with the name of the store: {@code <suite>.<store>.<workload>}. */
  public String storeClassname() {
    return suite + "." + store.replace('.', '-') + "." + options.get(WORKLOAD);
  }

  /** Describes the case in words: {@code register, partition + kill, 3 nodes, seed 1}. */
  public String title() {
    return CaseTitle.of(this);
  }

  /** The title without the seeds. */
  public String groupTitle() {
    return withoutPartSeeds(title().replaceFirst(", seed -?\\d+$", ""));
  }

  /**
   * Whether a pattern matches the name in {@code junit.xml} or in {@code suite.json}.
   *
   * @param pattern {@code <classname> <name>}, where {@code *} stands for anything
   */
  public boolean matchesName(String pattern) {
    String quoted = "\\Q" + pattern.replace("*", "\\E.*\\Q") + "\\E";
    return Pattern.matches(quoted, storeClassname() + " " + title())
        || Pattern.matches(quoted, classname() + " " + name);
  }

  /** The name without the seeds. */
  public String group() {
    return withoutPartSeeds(SEED_IN_NAME.matcher(name).replaceFirst(""));
  }

  private static String withoutPartSeeds(String text) {
    return PART_SEEDS.matcher(text).replaceFirst("");
  }

  public String option(String name) {
    return options.getOrDefault(name, "");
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
    return MinosCommandName.get() + " run " + ShellText.words(arguments());
  }
}
