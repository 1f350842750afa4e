package minos.suite.schedule;

import static minos.suite.triage.SampleNights.CRASH;
import static minos.suite.triage.SampleNights.run;
import static minos.suite.triage.SampleNights.seen;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.quarantine.Quarantine;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseRunResult.Ending;
import minos.suite.CaseStatus;
import minos.suite.RequiredCases;
import minos.suite.SampleCases;
import minos.suite.Suite;
import minos.suite.SuiteCase;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.Occurrence;
import minos.suite.report.AttemptJson;
import minos.suite.triage.FindingMatcher;
import minos.suite.triage.SampleNights;
import minos.suite.triage.Triage;

/** Steps a scheduler by hand, and keeps what it asks for. */
abstract class SchedulerFixture {
  static final Occurrence BUG = seen(CRASH, "kill");
  static final CaseRunResult UNKNOWN = SampleCases.attempt(Ending.UNKNOWN, "slow");
  static final CaseRunResult CRASHED = UNKNOWN.with(run(BUG).finding().orElseThrow());

  final List<Quarantine> quarantine = new ArrayList<>();
  final List<ScheduledRun> active = new ArrayList<>();
  final List<SuiteEffect> effects = new ArrayList<>();
  final List<AttemptJson.Line> saved = new ArrayList<>();
  FindingMemory memory = FindingMemory.EMPTY;
  RequiredCases required = RequiredCases.ALL;
  Optional<Duration> budget = Optional.empty();
  boolean failsFast;
  boolean shrinks;
  int room = 1;
  int seconds;
  SuiteScheduler scheduler = scheduler();

  private record Host(int room) implements SuiteHost {
    @Override
    public Optional<String> whyUnavailable(SuiteCase testCase) {
      return Optional.of("no engine").filter(any -> testCase.name().startsWith("absent"));
    }

    @Override
    public boolean hasRoomFor(SuiteCase testCase, List<SuiteCase> running) {
      return running.size() < room;
    }
  }

  private SuiteScheduler scheduler(SuiteCase... cases) {
    var suite =
        new Suite(
            "nightly",
            List.of(),
            List.of(),
            budget,
            required,
            /* retries= */ 1,
            Suite.Tolerance.DEFAULT,
            List.of(),
            false,
            false);
    var matcher = new FindingMatcher(memory, SampleNights.report(2, quarantine));
    return new SuiteScheduler(
        new SuiteConfig(
            suite, List.of(cases), budget, /* parallel= */ 2, failsFast, shrinks, matcher),
        new Host(room));
  }

  void start(SuiteCase... cases) {
    active.clear();
    scheduler = scheduler(cases);
    step(new SuiteEvent.Resumed(List.copyOf(saved)));
  }

  List<SuiteEffect> step(SuiteEvent event) {
    List<SuiteEffect> next = scheduler.step(event, Duration.ofSeconds(seconds));
    for (SuiteEffect effect : next) {
      if (effect instanceof SuiteEffect.Start start) {
        active.add(start.run());
      } else if (effect instanceof SuiteEffect.Save save) {
        saved.add(save.attempt());
      }
    }
    effects.addAll(next);
    assertEquals(active.isEmpty(), scheduler.isDone());
    return next;
  }

  List<SuiteEffect> tick(int second) {
    seconds = second;
    return step(new SuiteEvent.Tick());
  }

  /** Ends the oldest active run, once for each result. */
  void end(CaseRunResult... results) {
    for (CaseRunResult result : results) {
      step(new SuiteEvent.RunEnded(active.removeFirst(), result));
    }
  }

  void assertActive(Integer... indices) {
    assertEquals(List.of(indices), active.stream().map(ScheduledRun::index).toList());
  }

  void assertEnded(CaseStatus... statuses) {
    assertActive();
    assertEquals(List.of(statuses), scheduler.allCases().stream().map(CaseReport::status).toList());
  }

  void acceptBug() {
    accept(BUG);
  }

  void accept(Occurrence bug) {
    quarantine.add(
        new Quarantine(
            new Quarantine.OneFinding(bug.key().fingerprint(), Optional.empty()),
            "storage",
            "#1",
            LocalDate.MAX,
            "n.yaml:9"));
  }

  SuiteCase replay(int runs) {
    memory =
        Triage.classify(
                FindingMemory.EMPTY,
                SampleNights.report(1, List.of(), SampleNights.failed(BUG)),
                Optional.empty())
            .memory();
    return SampleNights.replays(BUG, 1, run()).testCase().withValidRunLimit(runs);
  }

  static CaseRunResult taking(int wallSeconds, CaseRunResult run) {
    var times =
        new CaseRunResult.Times(SampleCases.NIGHT, Duration.ofSeconds(wallSeconds), Duration.ZERO);
    return new CaseRunResult(
        run.ending(),
        false,
        run.reasons(),
        run.command(),
        run.folder(),
        run.failure(),
        run.knossosOpinion(),
        times,
        run.metrics(),
        run.notTested());
  }
}
