package minos.check.aggregate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.check.Checker;
import minos.check.aggregate.kafka.KafkaCheck;
import minos.check.aggregate.visibility.AdyaG2Check;
import minos.check.aggregate.visibility.CausalRegisterCheck;
import minos.check.aggregate.visibility.CausalReverseCheck;
import minos.check.aggregate.visibility.DirtyReadCheck;
import minos.check.aggregate.visibility.MonotonicCheck;
import minos.check.aggregate.visibility.SubkeyOrderCheck;

/**
 * All aggregate checks, by name. A check with the name of a Jepsen checker returns the verdict of
 * that checker; additional requirements are options after a colon.
 */
public final class AggregateChecks {
  private static final String STRICT = "strict";
  private static final String LINEARIZABLE = "linearizable";
  private static final String BELOW_ZERO = "negative-balances";

  /** Stands for any whole number. */
  private static final String TOTAL = "TOTAL";

  private static final Map<String, Entry> CHECKS = checks();

  private AggregateChecks() {}

  /**
   * @param byKey whether objects are checked separately
   * @param options all that the check has
   */
  private record Entry(String summary, boolean byKey, List<String> options, Rule rule) {}

  private interface Rule {
    CheckFindings of(ObjectHistory part, Set<String> options);
  }

  /** The requirement of each check in one line, by the check's name. */
  public static Map<String, String> all() {
    Map<String, String> summaries = new LinkedHashMap<>();
    CHECKS.forEach((name, check) -> summaries.put(name, check.summary()));
    return summaries;
  }

  /**
   * @param asked name and options in any order: {@code bank:100}, {@code
   *     set-full:linearizable:strict}
   */
  public static Optional<Checker> named(String asked) {
    List<String> words = List.of(asked.split(":", -1));
    Entry check = CHECKS.get(words.getFirst());
    List<String> options = words.subList(1, words.size());
    if (check == null || !areKnown(options, check.options())) {
      return Optional.empty();
    }
    Set<String> chosen = Set.copyOf(options);
    return Optional.of(
        new AggregateChecker(asked, check.byKey(), part -> check.rule().of(part, chosen)));
  }

  /** The possible options of a check; empty if there is no such check. */
  public static List<String> options(String name) {
    Entry check = CHECKS.get(name);
    return check == null ? List.of() : check.options();
  }

  /** Whether all options are known and none occurs twice. */
  private static boolean areKnown(List<String> options, List<String> known) {
    List<String> kinds = options.stream().map(AggregateChecks::kind).toList();
    return known.containsAll(kinds)
        && Set.copyOf(kinds).size() == kinds.size()
        && !options.contains(TOTAL);
  }

  private static String kind(String option) {
    return option.matches("-?[0-9]{1,18}") ? TOTAL : option;
  }

  private static Map<String, Entry> checks() {
    Map<String, Entry> all = new LinkedHashMap<>();
    ofObjects(all);
    ofNodes(all);
    ofWholeHistories(all);
    ofVisibility(all);
    return all;
  }

  private static void ofObjects(Map<String, Entry> all) {
    all.put(
        "set",
        new Entry(
            "the last read has every acknowledged element, and only elements that a client tried "
                + "to add",
            true,
            List.of(STRICT),
            (part, options) -> SetCheck.of(part, options.contains(STRICT))));
    all.put(
        "set-full",
        new Entry(
            "no element that was acknowledged or read is missing in the end; with"
                + " set-full:linearizable, none is missing at any time",
            true,
            List.of(LINEARIZABLE, STRICT),
            (part, options) ->
                SetFullCheck.of(part, options.contains(LINEARIZABLE), options.contains(STRICT))));
    all.put(
        "queue",
        new Entry(
            "no element is dequeued before it is enqueued, or more often than it is enqueued",
            true,
            List.of(STRICT),
            (part, options) -> QueueChecks.nothingFromNowhere(part, options.contains(STRICT))));
    all.put(
        "total-queue",
        new Entry(
            "every acknowledged element is dequeued, and only elements that a client tried to "
                + "enqueue",
            true,
            List.of(STRICT),
            (part, options) -> QueueChecks.allComesOut(part, options.contains(STRICT))));
    all.put(
        "at-least-once",
        new Entry(
            "as total-queue, but unknown if a missing element may be in the queue, or with a"
                + " dequeue of unknown outcome",
            true,
            List.of(),
            (part, options) -> QueueChecks.atLeastOnce(part)));
    all.put(
        "counter",
        new Entry(
            "every read is between the sum of acknowledged additions and that of all additions",
            true,
            List.of(),
            (part, options) -> CounterCheck.of(part)));
  }

  /** Adds the checks for Maelstrom's workloads, of which Jepsen only has {@code unique-ids}. */
  private static void ofNodes(Map<String, Entry> all) {
    all.put(
        "unique-ids",
        whole(
            "no generated id is repeated", List.of(), (part, options) -> UniqueIdsCheck.of(part)));
    all.put(
        "echo",
        whole("every echo returns its payload", List.of(), (part, options) -> EchoCheck.of(part)));
    all.put(
        "broadcast",
        whole(
            "in the end every node has all added or broadcast elements, and no others",
            List.of(),
            (part, options) -> BroadcastCheck.of(part)));
    all.put(
        "eventual-counter",
        whole(
            "in the end every node has the sum of all additions; those of unknown outcome may"
                + " count",
            List.of(),
            (part, options) -> EventualCounterCheck.of(part)));
    all.put(
        "kafka",
        whole(
            "clients receive every message of a log, once and in the order of the offsets",
            List.of(),
            (part, options) -> KafkaCheck.of(part)));
  }

  private static void ofWholeHistories(Map<String, Entry> all) {
    all.put(
        "bank",
        whole(
            "transfers keep the total, and no balance is negative; bank:100 sets the total,"
                + " bank:negative-balances allows negative balances",
            List.of(TOTAL, BELOW_ZERO, STRICT),
            (part, options) ->
                BankCheck.of(
                    part, total(options), options.contains(BELOW_ZERO), options.contains(STRICT))));
    all.put(
        "long-fork",
        whole(
            "no two reads see two writes in opposite orders",
            List.of(STRICT),
            (part, options) -> LongForkCheck.of(part, options.contains(STRICT))));
    all.put(
        "stats",
        whole(
            "every kind of operation succeeded at least once",
            List.of(),
            (part, options) -> OutcomeChecks.stats(part)));
    all.put(
        "unhandled-exceptions",
        whole(
            "lists exceptions that clients did not expect; the verdict is valid, or unknown with"
                + " :strict if there are any",
            List.of(STRICT),
            (part, options) -> OutcomeChecks.exceptions(part, options.contains(STRICT))));
  }

  private static void ofVisibility(Map<String, Entry> all) {
    all.put(
        "monotonic",
        new Entry(
            "values that only rise are never seen to fall",
            true,
            List.of(),
            (part, options) -> MonotonicCheck.of(part)));
    all.put(
        "adya-g2",
        new Entry(
            "of two inserts that each look for the other's row, at most one succeeds",
            true,
            List.of(),
            (part, options) -> AdyaG2Check.of(part)));
    all.put(
        "causal",
        new Entry(
            "each operation on a register sees the one that it is linked to",
            true,
            List.of(),
            (part, options) -> CausalRegisterCheck.of(part)));
    all.put(
        "causal-reverse",
        new Entry(
            "a read that finds a write also finds those that completed before that write began",
            true,
            List.of(STRICT),
            (part, options) -> CausalReverseCheck.of(part, options.contains(STRICT))));
    all.put(
        "sequential",
        whole(
            "a read that finds a subkey also finds those that were written before it",
            List.of(),
            (part, options) -> SubkeyOrderCheck.of(part)));
    all.put(
        "dirty-read",
        whole(
            "no read finds a write that failed or is missing in the end",
            List.of(STRICT),
            (part, options) -> DirtyReadCheck.of(part, options.contains(STRICT))));
  }

  /** A check that treats the history as one object. */
  private static Entry whole(String summary, List<String> options, Rule rule) {
    return new Entry(summary, false, options, rule);
  }

  private static Optional<Long> total(Set<String> options) {
    return options.stream()
        .filter(option -> kind(option).equals(TOTAL))
        .map(Long::valueOf)
        .findFirst();
  }
}
