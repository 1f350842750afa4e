package minos.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.OpeningCoverage;
import minos.fault.schedule.Pace;
import minos.fault.schedule.SchedulePattern;
import minos.fault.schedule.TurnsForTests;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Generators.Weighted;
import minos.generate.Seed;
import minos.history.Op;
import minos.run.loop.Runner;
import minos.time.Time;
import minos.time.VirtualTime;

/** A run of the map on virtual time, as a test sets it up. */
public final class SimulatedMapRun {
  static final int NODES = 5;
  public static final int CONCURRENCY = 10;
  private static final int KEYS = 3;

  public final VirtualTime time = new VirtualTime();
  public final MapSystem system = new MapSystem(time, NODES);
  public final List<Op> history = new ArrayList<>();
  public final List<RunStatus> statuses = new ArrayList<>();
  public Consumer<Op> sink = history::add;
  Consumer<RunStatus> listener = statuses::add;
  public Duration length = Duration.ofSeconds(30);
  public String faults = "none";
  Optional<Duration> faultInterval = Optional.empty();
  public Optional<FaultScript> faultScript = Optional.empty();
  Optional<OpScript> opScript = Optional.empty();
  boolean isDense;
  boolean isUserSelected = true;
  StoreMemory memory = new StoreMemory();
  OpeningCoverage earlierOpening = OpeningCoverage.NONE;
  public long seed = 1;
  public double rate = 100;
  public int surge = 1;
  public int concurrency = CONCURRENCY;
  public boolean routesClients;
  public RunTimeouts limits = RunTimeouts.DEFAULT;
  public Generator load = readsAndWrites(new Seed(7));
  public Generator finalReads = Generators.each(reads());
  public UnaryOperator<Invocation> nextAttempt = UnaryOperator.identity();

  public Runner runner() {
    return runner(time);
  }

  Runner runner(Time time) {
    return new Runner(plan(), system, time, op -> sink.accept(op), listener);
  }

  public RunPlan plan() {
    Seed root = new Seed(seed);
    List<NamedFaults> kinds = NamedFaults.parse(faults, new FaultSupport(NODES, Map.of()));
    Pace pace =
        faultInterval
            .map(interval -> Pace.ofInterval(interval, length))
            .orElseGet(() -> Pace.fitToRun(length, kinds.size()));
    Supplier<FaultSchedule> schedule =
        () ->
            isDense
                ? new FaultTiming(SchedulePattern.DENSE, faultInterval)
                    .schedule(kinds, system.roles(), length, root.child("faults"))
                : TurnsForTests.schedule(kinds, pace, root.child("faults"));
    return new RunPlan(
        new RunPlan.Operations(
            Generators.stagger(root.child("rate"), Math.round(1e9 / rate), load),
            opScript,
            finalReads,
            nextAttempt,
            /* hasUniqueValues= */ false,
            /* countMin= */ 0,
            /* changesMin= */ 0,
            /* roundsMin= */ 0),
        new RunPlan.Clients(concurrency, 1, surge, routesClients, Optional.empty()),
        new FaultPlan(
            faultScript.map(FaultScript::distinctFaults).orElse(kinds),
            faultScript.map(FaultScript::schedule).orElseGet(schedule),
            faultScript,
            root.child("nemesis"),
            true,
            isUserSelected,
            List.of(),
            memory,
            earlierOpening),
        length,
        limits,
        RunPlan.BackgroundPlan.NONE);
  }

  /** Runs on a machine that gives Minos no processor for half a second. */
  public RunResult runHeldUp() {
    return runner(new HeldUpTime(time)).run();
  }

  public RunResult run() {
    return runner().run();
  }

  public List<Op> nemesisOps() {
    return history.stream().filter(Op::isByNemesis).toList();
  }

  public List<Op> clientOps(Op.Type type) {
    return history.stream().filter(op -> !op.isByNemesis() && op.type() == type).toList();
  }

  static Generator readsAndWrites(Seed seed) {
    return Generators.mix(
        seed,
        List.of(
            new Weighted(1, Generators.draw(seed.child("reads"), (n, s) -> read(s.below(KEYS)))),
            new Weighted(
                1,
                Generators.draw(
                    seed.child("writes"),
                    (n, s) -> new Invocation("write", "k" + s.below(KEYS), n)))));
  }

  public static List<Invocation> reads() {
    return IntStream.range(0, KEYS).mapToObj(SimulatedMapRun::read).toList();
  }

  private static Invocation read(int key) {
    return new Invocation("read", "k" + key, null);
  }
}
