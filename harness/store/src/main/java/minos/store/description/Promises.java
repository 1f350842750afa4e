package minos.store.description;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import minos.check.anomaly.Isolation;
import minos.fault.Fault;
import minos.run.WorkloadSettings;
import minos.text.ClosestMatch;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;

/**
 * The consistency that a store promises: {@code promises: {txn: serializable, queue:
 * at-least-once}}.
 *
 * @param isolation of transactions
 * @param queue checks of the workload {@code queue}; empty for a linearizable FIFO queue
 * @param staleReads {@code stale} or {@code sequential}; empty if reads are linearizable
 * @param faults the families of faults under which this holds
 */
public record Promises(
    Isolation isolation, Optional<String> queue, Optional<String> staleReads, List<String> faults) {
  public static final String KEY = "promises";

  private static final String TXN = "txn";
  private static final String QUEUE = "queue";
  private static final String FIFO = "fifo";
  private static final String FAULTS = "faults";
  private static final List<String> FAMILIES =
      Stream.of(Fault.Family.values()).map(Fault.Family::label).toList();

  /** The checks for each promise of a queue that keeps no order. */
  private static final Map<String, String> QUEUE_CHECKS =
      Map.of(
          "at-least-once",
          "at-least-once",
          "at-most-once",
          "queue:strict",
          "exactly-once",
          "at-least-once,queue:strict");

  /**
   * @param isAttached whether the servers are not Minos's own, so that only the faults of the
   *     description are allowed unless it names others
   */
  public static Promises parse(YamlFields root, boolean isAttached) throws MalformedYamlException {
    List<String> usual = isAttached ? List.of(Fault.Family.CUSTOM.label()) : FAMILIES;
    if (root.node(KEY).isEmpty()) {
      return new Promises(Isolation.STRICT_SERIALIZABLE, Optional.empty(), Optional.empty(), usual);
    }
    YamlFields part = root.parts(KEY).getFirst();
    part.requireKnownKeys(List.of(TXN, QUEUE, WorkloadSettings.READS, FAULTS));
    return new Promises(isolation(part), queue(part), staleReads(part), faults(part, usual));
  }

  /** See {@link minos.cluster.SystemUnderTest#promisedChecks}. */
  public Optional<String> checks(String workload) {
    return workload.equals(QUEUE) ? queue : Optional.empty();
  }

  private static Optional<String> queue(YamlFields part) throws MalformedYamlException {
    String name = part.text(QUEUE).orElse(FIFO);
    if (!name.equals(FIFO) && !QUEUE_CHECKS.containsKey(name)) {
      throw part.error(
          QUEUE,
          "is '%s'; use %s or %s"
              .formatted(name, String.join(", ", new TreeSet<>(QUEUE_CHECKS.keySet())), FIFO));
    }
    return Optional.ofNullable(QUEUE_CHECKS.get(name));
  }

  private static Optional<String> staleReads(YamlFields part) throws MalformedYamlException {
    List<String> known = WorkloadSettings.READ_PROMISES;
    String name = part.text(WorkloadSettings.READS).orElse(known.getFirst());
    if (!known.contains(name)) {
      throw part.error(
          WorkloadSettings.READS,
          "is '%s'; use one of %s".formatted(name, String.join(", ", known)));
    }
    return Optional.of(name).filter(any -> !name.equals(known.getFirst()));
  }

  private static Isolation isolation(YamlFields part) throws MalformedYamlException {
    String name = part.text(TXN).orElse(Isolation.STRICT_SERIALIZABLE.name());
    Optional<Isolation> level = Isolation.named(name);
    if (level.isEmpty()) {
      List<String> known = Isolation.all().stream().map(Isolation::name).toList();
      throw part.error(
          TXN,
          "is '%s', not an isolation level%s 'minos list consistency' shows all"
              .formatted(
                  name,
                  ClosestMatch.of(name, known)
                      .map(match -> "; did you mean '" + match + "'?")
                      .orElse(";")));
    }
    return level.get();
  }

  private static List<String> faults(YamlFields part, List<String> usual)
      throws MalformedYamlException {
    List<String> families = part.texts(FAULTS);
    for (String family : families) {
      if (!FAMILIES.contains(family)) {
        throw part.error(
            FAULTS, "has '%s'; use some of %s".formatted(family, String.join(", ", FAMILIES)));
      }
    }
    return families.isEmpty() ? usual : families;
  }
}
