package minos.suite.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import minos.outcome.Finding;
import minos.outcome.stack.Signature;
import minos.quarantine.Quarantine;
import minos.suite.CaseRunResult;
import minos.suite.RequiredCases;
import minos.suite.SampleCases;
import minos.suite.ShardMerger;
import minos.suite.Suite;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import minos.suite.SuiteReport;
import minos.suite.SuiteShard;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.Symptom;
import minos.suite.report.AttemptJson;
import minos.suite.triage.FindingMatcher;
import minos.suite.triage.SampleNights;
import minos.suite.triage.Triage;

/**
 * Plays nights against a store with invented bugs, in virtual time, with the real scheduler and
 * triage.
 */
final class InventedStore implements SuiteHost {
  static final List<String> GROUPS = List.of("kill", "network", "power-loss");

  final List<Bug> bugs = new ArrayList<>();
  final List<Quarantine> quarantine = new ArrayList<>();
  FindingMemory memory = FindingMemory.EMPTY;

  /** The runs of the latest night whose ends the scheduler was told. */
  final List<SuiteEvent.RunEnded> ended = new ArrayList<>();

  private final RandomGenerator random;
  private final int room;
  private int nights;

  /**
   * Fails a share of the runs of one workload that have one group of faults. Its scenario always
   * fails.
   */
  record Bug(String cause, String workload, String group, double rate) {
    Symptom symptom() {
      return new Symptom(
          "raft-kv",
          cause.equals("crash") ? Finding.Kind.CRASH : Finding.Kind.CONTRADICTION,
          new Signature(cause, List.of()),
          false);
    }

    String fingerprint() {
      return symptom().signature().fingerprint();
    }
  }

  /** How a night is run. A killed job loses its active runs, and is resumed. */
  record Job(
      List<String> workloads,
      int cases,
      int shards,
      Optional<Duration> budget,
      boolean failFast,
      boolean isKilled,
      boolean replays) {}

  private record Running(ScheduledRun run, long endSeconds) {}

  InventedStore(RandomGenerator random) {
    this.random = random;
    this.room = random.nextInt(1, 5);
  }

  @Override
  public Optional<String> whyUnavailable(SuiteCase testCase) {
    return groupsOf(testCase).isEmpty() ? Optional.of("no fault is left") : Optional.empty();
  }

  @Override
  public boolean hasRoomFor(SuiteCase testCase, List<SuiteCase> running) {
    return running.size() < room;
  }

  static List<String> groupsOf(SuiteCase testCase) {
    return GROUPS.stream().filter(it -> !testCase.faults().contains("-" + it)).toList();
  }

  SuiteReport play(Job job) {
    nights++;
    ended.clear();
    SuitePlan plan = new SuitePlan("nightly", casesOf(job));
    List<SuiteReport> shards =
        IntStream.rangeClosed(1, job.shards())
            .mapToObj(index -> playShard(job, plan, new SuiteShard(index, job.shards())))
            .toList();
    Triage.Result result = Triage.classify(memory, ShardMerger.merge(shards), Optional.of("found"));
    assertEquals(plan.cases().size(), result.report().cases().size(), "each case has one report");
    memory = result.memory();
    return result.report();
  }

  private List<SuiteCase> casesOf(Job job) {
    List<SuiteCase> cases = new ArrayList<>();
    for (int seed = 0; seed < job.cases(); seed++) {
      cases.add(
          SampleCases.real("dense", seed)
              .with("faults", "available")
              .with("workload", job.workloads().get(seed % job.workloads().size())));
    }
    memory.findings().stream()
        .filter(it -> job.replays() && it.isOpen())
        .forEach(it ->
            cases.add(
                SampleCases.real(it.fingerprint(), 0)
                    .withReplay(Optional.of(new SuiteCase.Replay(it.fingerprint(), false)))
                    .withValidRunLimit(Math.clamp(it.replaysUntilGone(), 1, 100))));
    return cases;
  }

  private SuiteReport playShard(Job job, SuitePlan plan, SuiteShard shard) {
    SuiteReport empty = SampleNights.report(nights, List.copyOf(quarantine));
    Suite suite =
        new Suite(
            "nightly",
            List.of(),
            List.of(),
            job.budget(),
            RequiredCases.ALL,
            1,
            Suite.Tolerance.DEFAULT,
            List.of(),
            false,
            false);
    Supplier<SuiteScheduler> newScheduler =
        () ->
            new SuiteScheduler(
                new SuiteConfig(
                    suite,
                    plan.of(shard).cases(),
                    job.budget(),
                    1,
                    job.failFast(),
                    false,
                    new FindingMatcher(memory, empty)),
                this);
    List<AttemptJson.Line> saved = new ArrayList<>();
    if (job.isKilled()) {
      drive(newScheduler.get(), saved, random.nextInt(1, 10));
    }
    SuiteScheduler scheduler = newScheduler.get();
    Duration time = drive(scheduler, saved, 10_000);
    assertTrue(scheduler.isDone(), "the night ends");
    return new SuiteReport(
        new SuiteReport.Request(
            "nightly",
            "n.yaml",
            "0",
            Optional.of(shard),
            job.budget(),
            Optional.of(RequiredCases.ALL)),
        empty.started(),
        time,
        true,
        Map.of(),
        List.of(),
        scheduler.allCases(),
        empty.findingSummary());
  }

  private Duration drive(SuiteScheduler scheduler, List<AttemptJson.Line> saved, int stepsMax) {
    long now = saved.isEmpty() ? 0 : saved.getLast().elapsed().toSeconds();
    List<Running> running = new ArrayList<>();
    SuiteEvent event = new SuiteEvent.Resumed(List.copyOf(saved));
    for (int step = 0; step < stepsMax; step++) {
      if (event instanceof SuiteEvent.RunEnded end) {
        ended.add(end);
      }
      for (SuiteEffect effect : scheduler.step(event, Duration.ofSeconds(now))) {
        if (effect instanceof SuiteEffect.Start start) {
          boolean hangs = random.nextInt(100) == 0;
          running.add(new Running(start.run(), now + (hangs ? 600 : random.nextInt(30, 45))));
        } else if (effect instanceof SuiteEffect.Save save) {
          saved.add(save.attempt());
        } else if (effect == SuiteEffect.EndRuns.ABORT || effect == SuiteEffect.EndRuns.CANCEL) {
          running.replaceAll(it -> new Running(it.run(), 0));
        }
      }
      assertTrue(running.size() <= room);
      assertEquals(
          running.size(),
          running.stream().map(it -> it.run().effectiveCase()).distinct().count(),
          "no seed runs twice at a time");
      assertEquals(running.isEmpty(), scheduler.isDone());
      if (running.isEmpty()) {
        break;
      }
      running.sort(Comparator.comparingLong(Running::endSeconds));
      now = Math.clamp(running.getFirst().endSeconds(), now, now + 15);
      event =
          now < running.getFirst().endSeconds()
              ? new SuiteEvent.Tick()
              : endOf(running.removeFirst().run());
    }
    return Duration.ofSeconds(now);
  }

  private SuiteEvent endOf(ScheduledRun run) {
    SuiteCase testCase = run.effectiveCase();
    List<Bug> shown = bugs.stream().filter(bug -> shows(bug, testCase)).toList();
    if (!shown.isEmpty()) {
      Bug first = shown.get(random.nextInt(shown.size()));
      return new SuiteEvent.RunEnded(
          run, SampleNights.run(SampleNights.shrunk(first.symptom(), first.group())));
    }
    boolean isUnknown = testCase.replay().isEmpty() && random.nextInt(30) == 0;
    return new SuiteEvent.RunEnded(
        run,
        SampleCases.attempt(
            isUnknown ? CaseRunResult.Ending.UNKNOWN : CaseRunResult.Ending.VALID,
            groupsOf(testCase)));
  }

  private boolean shows(Bug bug, SuiteCase testCase) {
    return testCase
        .replay()
        .map(it -> it.fingerprint().equals(bug.fingerprint()))
        .orElseGet(() ->
            testCase.option("workload").equals(bug.workload())
                && groupsOf(testCase).contains(bug.group())
                && random.nextDouble() < bug.rate());
  }
}
