package minos.check.aggregate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import minos.check.Checker;
import minos.check.aggregate.kafka.KafkaCheck;
import minos.check.aggregate.revision.WatchCheck;
import minos.check.aggregate.visibility.AdyaG2Check;
import minos.check.aggregate.visibility.CausalRegisterCheck;
import minos.check.aggregate.visibility.CausalReverseCheck;
import minos.check.aggregate.visibility.DirtyReadCheck;
import minos.check.aggregate.visibility.MonotonicCheck;
import minos.check.aggregate.visibility.SubkeyOrderCheck;
import minos.check.aggregate.visibility.UpsertCheck;

/**
 * All aggregate checks, by name. A check with the name of a Jepsen checker returns the verdict of
 * that checker; additional requirements are options after a colon.
 */
public final class AggregateChecks {
  private static final String STRICT = "strict";
  private static final String LINEARIZABLE = "linearizable";
  private static final String NEGATIVE_BALANCES = "negative-balances";

  /** The placeholder for an option that is an integer. */
  private static final String TOTAL = "TOTAL";

  private static final List<Entry> CHECKS =
      List.of(
          strict(
              "set",
              Scope.OBJECT,
              SetCheck::of,
              "the last read has every acknowledged element, and only elements that a client tried "
                  + "to add"),
          new Entry(
              "set-full",
              Scope.OBJECT,
              "no element that was acknowledged or read is missing in the end; with"
                  + " set-full:linearizable, none is missing at any time",
              List.of(LINEARIZABLE, STRICT),
              (history, options) ->
                  SetFullCheck.of(
                      history, options.contains(LINEARIZABLE), options.contains(STRICT))),
          strict(
              "queue",
              Scope.OBJECT,
              QueueChecks::checkQueue,
              "no element is dequeued before it is enqueued, or more often than it is enqueued"),
          strict(
              "total-queue",
              Scope.OBJECT,
              QueueChecks::checkTotalQueue,
              "every acknowledged element is dequeued, and only elements that a client tried to "
                  + "enqueue"),
          plain(
              "at-least-once",
              Scope.OBJECT,
              QueueChecks::checkAtLeastOnce,
              "as total-queue, but unknown if a missing element may be in the queue, or with a"
                  + " dequeue of unknown outcome"),
          plain(
              "counter",
              Scope.OBJECT,
              CounterCheck::of,
              "every read is between the sum of acknowledged additions and that of all additions"),
          // Checks for Maelstrom's workloads follow; only the first one is also in Jepsen.
          plain("unique-ids", Scope.HISTORY, UniqueIdsCheck::of, "no generated id is repeated"),
          plain("echo", Scope.HISTORY, EchoCheck::of, "every echo returns its payload"),
          plain(
              "broadcast",
              Scope.HISTORY,
              BroadcastCheck::of,
              "in the end every node has all added or broadcast elements, and no others"),
          plain(
              "eventual-counter",
              Scope.HISTORY,
              EventualCounterCheck::of,
              "in the end every node has the sum of all additions; those of unknown outcome may"
                  + " count"),
          plain(
              "kafka",
              Scope.HISTORY,
              KafkaCheck::of,
              "clients receive every message of a log, once and in the order of the offsets"),
          new Entry(
              "bank",
              Scope.HISTORY,
              "transfers keep the total, and no balance is negative; bank:100 sets the total,"
                  + " bank:negative-balances allows negative balances",
              List.of(TOTAL, NEGATIVE_BALANCES, STRICT),
              (history, options) ->
                  BankCheck.of(
                      history,
                      total(options),
                      options.contains(NEGATIVE_BALANCES),
                      options.contains(STRICT))),
          new Entry(
              "transfers",
              Scope.HISTORY,
              "as bank, for accounts that begin at 0; one that only receives has each acknowledged"
                  + " transfer in the end",
              List.of(LINEARIZABLE),
              (history, options) -> TransfersCheck.of(history, options.contains(LINEARIZABLE))),
          plain(
              "watch",
              Scope.HISTORY,
              WatchCheck::of,
              "every change arrives at each watch, once and in order, and results fit their"
                  + " revisions"),
          strict(
              "long-fork",
              Scope.HISTORY,
              LongForkCheck::of,
              "no two reads see two writes in opposite orders"),
          plain(
              "stats",
              Scope.HISTORY,
              OutcomeChecks::stats,
              "every kind of operation succeeded at least once"),
          strict(
              "unhandled-exceptions",
              Scope.HISTORY,
              OutcomeChecks::exceptions,
              "lists exceptions that clients did not expect; the verdict is valid, or unknown with"
                  + " :strict if there are any"),
          plain(
              "monotonic",
              Scope.OBJECT,
              MonotonicCheck::of,
              "values that only rise are never seen to fall"),
          new Entry(
              "adya-g2",
              Scope.OBJECT,
              "of two inserts that each look for the other's row, at most one succeeds",
              List.of(LINEARIZABLE),
              (history, options) -> AdyaG2Check.of(history, options.contains(LINEARIZABLE))),
          strict(
              "upsert",
              Scope.OBJECT,
              UpsertCheck::of,
              "of several upserts of one record at most one succeeds, and no read finds two"
                  + " records"),
          plain(
              "causal",
              Scope.OBJECT,
              CausalRegisterCheck::of,
              "each operation on a register sees the one that it is linked to"),
          strict(
              "causal-reverse",
              Scope.OBJECT,
              CausalReverseCheck::of,
              "a read that finds a write also finds those that completed before that write began"),
          plain(
              "sequential",
              Scope.HISTORY,
              SubkeyOrderCheck::of,
              "a read that finds a subkey also finds those that were written before it"),
          strict(
              "dirty-read",
              Scope.HISTORY,
              DirtyReadCheck::of,
              "no read finds a write that failed or is missing in the end"));

  private AggregateChecks() {}

  /** Whether a check takes each object separately, or the whole history as one object. */
  private enum Scope {
    OBJECT,
    HISTORY
  }

  /**
   * The definition of a check.
   *
   * @param options all options that the check accepts
   */
  private record Entry(String name, Scope scope, String summary, List<String> options, Rule rule) {}

  private interface Rule {
    CheckFindings of(ObjectHistory history, Set<String> options);
  }

  /** The requirement of each check in one line, by the check's name. */
  public static Map<String, String> all() {
    Map<String, String> summaries = new LinkedHashMap<>();
    CHECKS.forEach(check -> summaries.put(check.name(), check.summary()));
    return summaries;
  }

  /**
   * Creates a checker; empty if its name or an option is unknown.
   *
   * @param nameAndOptions the name, followed by options in any order: {@code bank:100}, {@code
   *     set-full:linearizable:strict}
   */
  public static Optional<Checker> named(String nameAndOptions) {
    List<String> words = List.of(nameAndOptions.split(":", -1));
    Entry check = entry(words.getFirst()).orElse(null);
    List<String> options = words.subList(1, words.size());
    if (check == null || !areKnown(options, check.options())) {
      return Optional.empty();
    }
    Set<String> chosen = Set.copyOf(options);
    return Optional.of(
        new AggregateChecker(
            nameAndOptions,
            check.scope() == Scope.OBJECT,
            history -> check.rule().of(history, chosen)));
  }

  /** The possible options of a check; empty if there is no such check. */
  public static List<String> options(String name) {
    return entry(name).map(Entry::options).orElse(List.of());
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

  /** A check without options. */
  private static Entry plain(
      String name, Scope scope, Function<ObjectHistory, CheckFindings> rule, String summary) {
    return new Entry(name, scope, summary, List.of(), (history, options) -> rule.apply(history));
  }

  /** A check whose only option is {@code strict}. */
  private static Entry strict(
      String name,
      Scope scope,
      BiFunction<ObjectHistory, Boolean, CheckFindings> rule,
      String summary) {
    return new Entry(
        name,
        scope,
        summary,
        List.of(STRICT),
        (history, options) -> rule.apply(history, options.contains(STRICT)));
  }

  private static Optional<Entry> entry(String name) {
    return CHECKS.stream().filter(check -> check.name().equals(name)).findFirst();
  }

  private static Optional<Long> total(Set<String> options) {
    return options.stream()
        .filter(option -> kind(option).equals(TOTAL))
        .map(Long::valueOf)
        .findFirst();
  }
}
