package minos.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Settings that only some workloads have, as in {@code --set max-txn-length=2}.
 *
 * @param values the values by setting name
 */
public record WorkloadSettings(Map<String, String> values) {
  public static final WorkloadSettings NONE = new WorkloadSettings(Map.of());

  /** Setting: the fraction of operations that must succeed. Every workload accepts it. */
  public static final String AVAILABILITY = "availability";

  /** Setting: the load goes on until it has begun so many operations. Every workload accepts it. */
  public static final String MIN_OPERATIONS = "min-operations";

  /** Setting: the same for acknowledged changes. */
  public static final String MIN_CHANGES = "min-changes";

  /** Setting: the same for whole rounds of a script that repeats. */
  public static final String MIN_ROUNDS = "min-rounds";

  /** Setting: which servers answer reads, for stores that let clients choose. */
  public static final String READ_FROM = "read-from";

  /** Setting: how many reads a client sends before it switches nodes. */
  public static final String READS_PER_NODE = "reads-per-node";

  /**
   * The key under which runs of Minos 0.2 stored the default of {@link #READS_PER_NODE}. It is
   * still read, but reports omit it.
   */
  public static final String USUAL_READS_PER_NODE = "usual-reads-per-node";

  /** Setting: the number of clients that share a connection. */
  public static final String PIPELINE = "pipeline";

  /** Setting: the rate multiplier around faults. */
  public static final String SURGE = "surge";

  /** Setting: how many writes an object gets before a new object replaces it. */
  public static final String CHANGES_PER_KEY = "changes-per-key";

  /** Setting: the maximum value size for ballast (background writes), or {@code off}. */
  public static final String BALLAST = "ballast";

  /** Setting: the read consistency that the store promises. */
  public static final String READS = "reads";

  /** The values of {@link #READS}, the default first. */
  public static final List<String> READ_PROMISES = List.of("linearizable", "sequential", "stale");

  private static final String LEADER = "leader";
  private static final String ALL = "all";

  public WorkloadSettings {
    values = Map.copyOf(values);
  }

  /** The value of a setting; empty for the default. */
  public Optional<String> text(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /**
   * The value of a setting that is a number of at least 1.
   *
   * @throws IllegalArgumentException with one clear line if it is anything else
   */
  public int count(String name, int defaultValue) {
    return validatedValue(name, "[1-9][0-9]{0,8}", "a whole number of at least 1")
        .map(Integer::parseInt)
        .orElse(defaultValue);
  }

  /**
   * The fraction of operations that must succeed; empty if unset.
   *
   * @throws IllegalArgumentException with a one-line message unless it is "total" or in [0, 1]
   */
  public Optional<Double> availability() {
    String zeroToOne = "1(\\.0*)?|0?\\.[0-9]+|0";
    return validatedValue(AVAILABILITY, "total|" + zeroToOne, "total, or a number from 0 to 1")
        .map(share -> share.equals("total") ? 1 : Double.parseDouble(share));
  }

  /**
   * Whether clients read from all servers, instead of only from the leader.
   *
   * @throws IllegalArgumentException with one clear line if it is neither leader nor all
   */
  public boolean readsFromAll() {
    return validatedValue(READ_FROM, LEADER + "|" + ALL, LEADER + " or " + ALL)
        .equals(Optional.of(ALL));
  }

  /**
   * The average number of reads that a client sends to one node before switching; empty if it
   * switches only after an error.
   *
   * @throws IllegalArgumentException with one clear line if the setting is not a positive integer
   */
  public OptionalInt readsPerNode() {
    for (String name : List.of(READS_PER_NODE, USUAL_READS_PER_NODE)) {
      if (values.containsKey(name)) {
        return OptionalInt.of(count(name, /* defaultValue= */ 1));
      }
    }
    return OptionalInt.empty();
  }

  /**
   * How many clients pipeline their requests on one connection; 1 for no sharing.
   *
   * @throws IllegalArgumentException with a one-line message if the setting is not a positive
   *     integer
   */
  public int pipeline() {
    return count(PIPELINE, /* defaultValue= */ 1);
  }

  /**
   * The rate multiplier while a fault begins or ends; 1 for a steady load.
   *
   * @throws IllegalArgumentException with one clear line if the setting is not a positive integer
   */
  public int surge() {
    return count(SURGE, /* defaultValue= */ 1);
  }

  /**
   * How many operations the load must begin; 0 if unset.
   *
   * @throws IllegalArgumentException with one clear line if the setting is not a positive integer
   */
  public int minOperations() {
    return count(MIN_OPERATIONS, /* defaultValue= */ 0);
  }

  public WorkloadSettings withMinOperations(long count) {
    return count == 0 ? this : with(MIN_OPERATIONS, Long.toString(count));
  }

  /**
   * How many changes the store must acknowledge; 0 if unset.
   *
   * @throws IllegalArgumentException with one clear line if the setting is not a positive integer
   */
  public int minChanges() {
    return count(MIN_CHANGES, /* defaultValue= */ 0);
  }

  public WorkloadSettings withMinChanges(long count) {
    return count == 0 ? this : with(MIN_CHANGES, Long.toString(count));
  }

  /**
   * How many rounds of faults the run must complete; 0 if unset.
   *
   * @throws IllegalArgumentException with one clear line if the setting is not a positive integer
   */
  public int minRounds() {
    return count(MIN_ROUNDS, /* defaultValue= */ 0);
  }

  public WorkloadSettings withMinRounds(long count) {
    return count == 0 ? this : with(MIN_ROUNDS, Long.toString(count));
  }

  /** For a smaller run of a scenario, which may need fewer operations. */
  public WorkloadSettings withoutMinimums() {
    Map<String, String> rest = new TreeMap<>(values);
    rest.remove(MIN_OPERATIONS);
    rest.remove(MIN_CHANGES);
    rest.remove(MIN_ROUNDS);
    return new WorkloadSettings(rest);
  }

  /**
   * The maximum ballast value size; empty for no ballast.
   *
   * @throws IllegalArgumentException with a one-line message if the setting is invalid
   */
  public OptionalInt ballastBytes() {
    String expected = "off, or the size of the largest value, from 1k to 1m";
    String text = validatedValue(BALLAST, "off|[1-9][0-9]{0,2}k|1m", expected).orElse("off");
    return text.equals("off")
        ? OptionalInt.empty()
        : OptionalInt.of((int) MemorySize.parse(text).bytes());
  }

  /**
   * The read consistency that the store promises: one of {@link #READ_PROMISES}.
   *
   * @throws IllegalArgumentException with one clear line if it is anything else
   */
  public String reads() {
    String expected = "one of " + String.join(", ", READ_PROMISES);
    return validatedValue(READS, String.join("|", READ_PROMISES), expected)
        .orElse(READ_PROMISES.getFirst());
  }

  /** A copy in which clients read from all servers. */
  public WorkloadSettings readingFromAll() {
    return with(READ_FROM, ALL);
  }

  /** A copy in which clients switch nodes after this many reads on average. */
  public WorkloadSettings withReadsPerNode(int reads) {
    return with(READS_PER_NODE, Integer.toString(reads));
  }

  /** A copy with further settings, which override existing values. */
  public WorkloadSettings and(WorkloadSettings others) {
    Map<String, String> all = new TreeMap<>(values);
    all.putAll(others.values);
    return new WorkloadSettings(all);
  }

  private WorkloadSettings with(String name, String value) {
    return and(new WorkloadSettings(Map.of(name, value)));
  }

  /** The settings in the form that users write: {@code a=1,b=2}. */
  public String label() {
    Map<String, String> shown = new TreeMap<>(values);
    shown.remove(USUAL_READS_PER_NODE);
    return OptionType.formatPairs(shown);
  }

  private Optional<String> validatedValue(String name, String regex, String expected) {
    Optional<String> text = text(name);
    if (text.isPresent() && !text.get().matches(regex)) {
      throw new IllegalArgumentException("%s=%s: must be %s".formatted(name, text.get(), expected));
    }
    return text;
  }
}
