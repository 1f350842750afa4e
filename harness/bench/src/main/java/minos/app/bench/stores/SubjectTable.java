package minos.app.bench.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import minos.check.Checker;
import minos.check.aggregate.AggregateChecks;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.hard.CrashedWritesGenerator;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape.Kind;
import minos.check.hard.SimulatedTarget;
import minos.check.hard.Traffic;
import minos.check.linear.Linearizability;
import minos.check.linear.WitnessSearch;
import minos.check.weaker.BoundedStaleness;
import minos.check.weaker.SequentialConsistency;
import minos.history.Columns;
import minos.model.CasRegister;
import minos.model.Model;
import minos.model.Models;
import minos.model.NilReads;
import minos.recorded.CheckerChoice;

/** Every built-in model, consistency level and check, each with histories to check. */
public final class SubjectTable {
  private static final int OPERATIONS_PER_KEY = 300;
  private static final int OPERATIONS_PER_RECORD = 4;
  private static final CheckerChoice ON_ONE_THREAD =
      new CheckerChoice(
          /* initial= */ null, NilReads.ABSENT, CheckerChoice.Algorithm.AUTO, /* threads= */ 1);

  private SubjectTable() {}

  public static List<Subject> all() {
    List<Subject> all = new ArrayList<>(models());
    for (CrashedWritesGenerator.Kind kind : CrashedWritesGenerator.Kind.values()) {
      all.add(crashedWrites(kind));
    }
    all.addAll(weakerLevels());
    for (Isolation isolation : Isolation.all()) {
      Subject registers = isolation(isolation, /* hasLists= */ false);
      // Repeated values use up the time limit, and all orders of a level treat them alike.
      boolean repeatsValues =
          isolation.order() == Isolation.Order.NONE
              || isolation.level() == Isolation.Level.CAUSAL
              || isolation.equals(Isolation.STRICT_SERIALIZABLE);
      all.add(repeatsValues ? registers : registers.withoutRepeatedValues());
      all.add(isolation(isolation, /* hasLists= */ true).withoutRepeatedValues());
    }
    all.addAll(checks());
    return all;
  }

  private static List<Subject> models() {
    return List.of(
        model("register", cell("write")),
        model("cas-register", of(Kind.REGISTER)),
        model("cas-register, 100 clients", it -> of(Kind.REGISTER).apply(it.withClients(100, 1))),
        model("cas-register, many keys", onManyKeys(OPERATIONS_PER_KEY, of(Kind.REGISTER))),
        model("key-value, deletes", of(Kind.MAP)),
        model("key-value, appends", of(Kind.TEXT)),
        model("multi-register", transactions(Isolation.Level.SERIALIZABLE, /* hasLists= */ false)),
        model("versioned-register", of(ObjectStores.VersionedRegister::new)),
        model("versioned-key-value", of(ObjectStores.VersionedKey::new)),
        model("put-returns-old", cell("put")),
        model("append-returns-old", cell("append")),
        model("mutex", of(ObjectStores.Mutex::new)).withoutRepeatedValues(),
        model("fenced-lock", of(Kind.LOCK)).withoutRepeatedValues(),
        model("counter, additions of 1", of(Kind.COUNTER)).withoutRepeatedValues(),
        model("counter", counter(/* returnsCount= */ false)).withoutRepeatedValues(),
        model("add-returns-count", counter(/* returnsCount= */ true)).withoutRepeatedValues(),
        model("grow-only-set", of(Kind.GROWING_SET)),
        model("set", of(Kind.SET)),
        model("etcd", of(ObjectStores.Etcd::new)),
        model("list-append", of(Kind.LIST)),
        model("fifo-queue", of(Kind.QUEUE)),
        model("fifo-queue, long", of(Kind.LONG_QUEUE)),
        model("priority-queue", of(Kind.PRIORITY_QUEUE)),
        model("stack", of(Kind.STACK)));
  }

  private static List<Subject> weakerLevels() {
    Model<?> model = new CasRegister();
    Function<Traffic, Columns> history = cell("write");
    return List.of(
        subject("sequential, register", new SequentialConsistency(model), history),
        subject("bounded-staleness:3", BoundedStaleness.byVersions(model, 3), history),
        subject(
            "bounded-staleness:1ms",
            BoundedStaleness.byTime(model, Duration.ofMillis(1), "1ms"),
            history));
  }

  private static List<Subject> checks() {
    return List.of(
        check("set", elements("add", "read")),
        check("set-full", elements("add", "read")),
        check("broadcast", elements("broadcast", "read-all")),
        check("causal-reverse", elements("write", "read")),
        check("dirty-read", elements("write", "strong-read")),
        check("queue", of(CheckStores.Queue::new)),
        check("total-queue", of(CheckStores.Queue::new)),
        check("at-least-once", of(CheckStores.Queue::new)),
        check("counter", counter(/* returnsCount= */ false)),
        check("eventual-counter", of(CheckStores.EventualCounter::new)),
        check("unique-ids", of((it, random) -> new CheckStores.Numbers("generate", it, random))),
        check("echo", of((it, random) -> new CheckStores.Numbers("echo", it, random))),
        check("kafka", of((it, random) -> new CheckStores.Log(/* isKafka= */ true, it, random))),
        check("watch", of((it, random) -> new CheckStores.Log(/* isKafka= */ false, it, random))),
        check("bank:0:negative-balances", of(CheckStores.Bank::new)),
        check("transfers:linearizable", of(CheckStores.Bank::new)),
        check("long-fork", of(CheckStores.Pairs::new)),
        check("monotonic", of(CheckStores.Monotonic::new)),
        check("adya-g2", records("insert")),
        check("upsert", records("upsert")),
        check("causal", it -> of(CheckStores.LinkedRegister::new).apply(it.withClients(1, 1))),
        check("sequential", of(CheckStores.Subkeys::new)),
        check("stats", cell("write")),
        check("unhandled-exceptions", cell("write")));
  }

  private static Subject subject(String name, Checker checker, Function<Traffic, Columns> history) {
    return new Subject(name, unused -> checker, /* repeatsValues= */ true, history);
  }

  /** Uses the checker that {@code minos check --model} uses. */
  private static Subject model(String name, Function<Traffic, Columns> history) {
    Model<?> model = Models.named(name.split(",", 2)[0]).orElseThrow();
    return new Subject(
        name,
        columns -> ON_ONE_THREAD.fastestChecker(Linearizability.ofRecorded(model), columns),
        /* repeatsValues= */ true,
        history);
  }

  private static Subject crashedWrites(CrashedWritesGenerator.Kind kind) {
    return model(
            "register, crashed writes " + kind,
            it ->
                Columns.of(
                    CrashedWritesGenerator.of(it.operations() / 10, kind, !it.isFalsified())))
        .withoutRepeatedValues();
  }

  private static Subject isolation(Isolation isolation, boolean hasLists) {
    return subject(
        isolation.name() + (hasLists ? ", lists" : ", registers"),
        new IsolationChecker(isolation).trying(WitnessSearch::briefly),
        transactions(isolation.level(), hasLists));
  }

  private static Subject check(String name, Function<Traffic, Columns> history) {
    return subject("--checks " + name, AggregateChecks.named(name).orElseThrow(), history)
        .withoutRepeatedValues();
  }

  private static Function<Traffic, Columns> of(Kind kind) {
    return traffic -> HardHistoryGenerator.generate(traffic.on(kind));
  }

  private static Function<Traffic, Columns> of(
      BiFunction<Traffic, SplittableRandom, SimulatedTarget> store) {
    return traffic ->
        HardHistoryGenerator.generate(traffic, random -> store.apply(traffic, random));
  }

  private static Function<Traffic, Columns> onManyKeys(
      int operationsPerKey, Function<Traffic, Columns> history) {
    return it ->
        history.apply(
            it.withClients(it.processes(), Math.max(1, it.operations() / operationsPerKey)));
  }

  private static Function<Traffic, Columns> cell(String update) {
    return of((it, random) -> new ObjectStores.Cell(update, it, random));
  }

  private static Function<Traffic, Columns> counter(boolean returnsCount) {
    return of((it, random) -> new ObjectStores.Counter(returnsCount, it, random));
  }

  private static Function<Traffic, Columns> transactions(Isolation.Level level, boolean hasLists) {
    return of((it, random) -> new TransactionStore(level, hasLists, it, random));
  }

  private static Function<Traffic, Columns> elements(String add, String finalRead) {
    return of((it, random) -> new CheckStores.Elements(add, finalRead, it, random));
  }

  private static Function<Traffic, Columns> records(String create) {
    return onManyKeys(
        OPERATIONS_PER_RECORD, of((it, random) -> new CheckStores.OneRecord(create, it, random)));
  }
}
