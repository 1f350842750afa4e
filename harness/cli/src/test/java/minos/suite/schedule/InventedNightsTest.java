package minos.suite.schedule;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import minos.quarantine.Quarantine;
import minos.suite.CaseReport;
import minos.suite.CaseStatus;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.FindingStatus;
import minos.suite.finding.TrackedFinding;
import minos.suite.schedule.InventedStore.Bug;
import minos.suite.schedule.InventedStore.Job;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("computing")
@DisplayName("Nights with invented bugs, shards, kills and budgets")
@DisplayNameGeneration(ReplaceUnderscores.class)
class InventedNightsTest {
  private static final List<String> WORKLOADS = List.of("register", "queue");
  private static final Job PLAIN =
      new Job(List.of("register"), 19, 1, Optional.empty(), false, false, false);

  @Test
  void hide_no_bug_and_see_each_fix() {
    int fixes = 0;
    for (int seed = 0; seed < 200; seed++) {
      RandomGenerator random = new SplittableRandom(seed);
      InventedStore store = new InventedStore(random);
      for (int night = 0; night < 15; night++) {
        store.bugs.removeIf(any -> random.nextInt(5) == 0);
        if (random.nextInt(3) == 0) {
          store.bugs.add(
              new Bug(
                  "bug " + night,
                  WORKLOADS.get(random.nextInt(2)),
                  InventedStore.GROUPS.get(random.nextInt(3)),
                  Math.min(1, random.nextDouble(0.1, 1.3))));
        }
        Job job = randomJob(random);
        SuiteReport report = store.play(job);
        assertAll(
            "seed " + seed + ", night " + night + ", " + job,
            () -> checkVerdict(store, job, report),
            () -> checkGone(store, job, report),
            () -> checkFaults(store, job));
        fixes +=
            (int) report.findingSummary().findings().stream().filter(it -> !it.isOpen()).count();
        if (random.nextBoolean()) {
          acceptAll(store);
        }
      }
    }
    assertTrue(fixes > 100, fixes + " findings were gone");
  }

  private static Job randomJob(RandomGenerator random) {
    return new Job(
        WORKLOADS.subList(0, random.nextInt(1, 3)),
        random.nextInt(3, 15),
        random.nextInt(1, 4),
        Optional.of(Duration.ofSeconds(random.nextInt(60, 600)))
            .filter(any -> random.nextInt(3) == 0),
        random.nextInt(5) == 0,
        random.nextInt(4) == 0,
        random.nextInt(4) > 0);
  }

  private static void acceptAll(InventedStore store) {
    store.quarantine.clear();
    store
        .memory
        .findings()
        .forEach(it ->
            store.quarantine.add(
                new Quarantine(
                    new Quarantine.OneFinding(it.fingerprint(), Optional.empty()),
                    "storage",
                    "#1",
                    LocalDate.MAX,
                    "n.yaml:9")));
  }

  private static void checkVerdict(InventedStore store, Job job, SuiteReport report) {
    List<String> shown =
        store.ended.stream()
            .flatMap(it -> it.result().occurrences().stream())
            .map(it -> it.key().fingerprint())
            .toList();
    shown.forEach(it -> assertTrue(report.findingSummary().find(it).isPresent(), "reported"));
    boolean areAllAccepted =
        shown.stream()
            .allMatch(
                it -> store.quarantine.stream().anyMatch(entry -> entry.covers("raft-kv", it)));
    boolean isReportedAgain =
        reportsRise(report)
            || report.findingSummary().findings().stream()
                .anyMatch(it -> it.status() == FindingStatus.RETURNED);
    if (!areAllAccepted || !isReportedAgain) {
      assertEquals(!areAllAccepted, report.verdict().exitCode() == 1, "red");
    }
    if (report.verdict().exitCode() == 0) {
      List<CaseStatus> planned =
          report.cases().stream()
              .filter(it -> it.testCase().replay().isEmpty())
              .map(CaseReport::status)
              .toList();
      assertTrue(
          planned.contains(CaseStatus.PASSED) && !planned.contains(CaseStatus.NOT_RUN),
          planned::toString);
    }
    job.budget()
        .ifPresent(budget ->
            assertTrue(report.wallTime().compareTo(budget.plusSeconds(90)) <= 0, "budget"));
  }

  private static void checkGone(InventedStore store, Job job, SuiteReport report) {
    for (TrackedFinding finding : report.findingSummary().findings()) {
      Optional<Bug> bug =
          store.bugs.stream()
              .filter(it -> it.fingerprint().equals(finding.fingerprint()))
              .findFirst();
      if (job.replays() && job.budget().isEmpty() && !job.failFast()) {
        assertEquals(bug.isPresent(), finding.isOpen(), "open");
      } else if (bug.isPresent() && !job.workloads().contains(bug.get().workload())) {
        assertTrue(finding.isOpen(), "gone by another workload");
      }
    }
  }

  private static void checkFaults(InventedStore store, Job job) {
    store.ended.stream()
        .map(SuiteEvent.RunEnded::run)
        .filter(it -> it.effectiveCase().replay().isEmpty() && it.number() == 1)
        .forEach(
            it -> assertEquals(job.failFast() && store.quarantine.isEmpty(), it.endsAtViolation()));
    List<SuiteCase> firstAttempts =
        store.ended.stream()
            .map(SuiteEvent.RunEnded::run)
            .filter(it -> it.number() == 1)
            .map(ScheduledRun::effectiveCase)
            .filter(it -> it.replay().isEmpty())
            .toList();
    long whole =
        firstAttempts.stream()
            .filter(it -> InventedStore.groupsOf(it).equals(InventedStore.GROUPS))
            .count();
    assertTrue(2 * whole >= firstAttempts.size(), "half of the cases keep every fault");
  }

  /**
   * The score of the test for a rise: suites of a gate's size, in which both bugs have the same
   * three causes.
   */
  @ParameterizedTest(name = "beside a crash in {0} of the runs")
  @CsvSource({"0, 95", "0.9, 70"})
  void report_a_second_bug_with_accepted_causes_by_its_rate(double crashRate, int noticedMin) {
    List<String> causes = List.of("skipped", "stale", "lost");
    int needlessAlarms = 0;
    int noticed = 0;
    for (int seed = 0; seed < 100; seed++) {
      InventedStore store = new InventedStore(new SplittableRandom(seed));
      store.bugs.add(new Bug("crash", "register", "power-loss", crashRate));
      causes.forEach(it -> store.bugs.add(new Bug(it, "register", "network", 0.05)));
      for (int night = 0; night < 10; night++) {
        needlessAlarms += reportsRise(store.play(PLAIN)) ? 1 : 0;
        acceptAll(store);
      }
      causes.forEach(it -> store.bugs.add(new Bug(it, "register", "network", 0.25)));
      noticed += reportsRise(store.play(PLAIN)) ? 1 : 0;
    }
    String score = noticed + " of 100 noticed, " + needlessAlarms + " of 1,000 needless alarms";
    System.out.println(score);
    assertTrue(noticed >= noticedMin && needlessAlarms <= 50, score);
  }

  private static boolean reportsRise(SuiteReport report) {
    return report.findingSummary().warnings().stream()
        .anyMatch(it -> it.contains("far more often"));
  }
}
