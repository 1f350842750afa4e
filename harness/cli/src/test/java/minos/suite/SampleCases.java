package minos.suite;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.suite.finding.FindingSummary;

/** Cases, attempts and reports for tests. */
public final class SampleCases {
  public static final Instant NIGHT = Instant.parse("2026-11-22T01:02:03.456Z");

  private SampleCases() {}

  /** In the simulation for 30 s. */
  public static SuiteCase simulated(String name, long seed) {
    return in("sim", "30s", name, seed, SuiteCase.Expectation.VALID);
  }

  public static SuiteCase flawed(String name, long seed) {
    return in("sim", "30s", name, seed, SuiteCase.Expectation.INVALID);
  }

  /** In containers for 30 s. */
  public static SuiteCase real(String name, long seed) {
    return in("docker", "30s", name, seed, SuiteCase.Expectation.VALID);
  }

  public static SuiteCase in(
      String world, String time, String name, long seed, SuiteCase.Expectation expects) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("system", "raft-kv");
    options.put("workload", "register");
    options.put("in", world);
    options.put("time", time);
    options.put("seed", Long.toString(seed));
    return new SuiteCase(
        "nightly", name + " [seed " + seed + "]", options, expects, false, "nightly.yaml:7");
  }

  public static CaseRunResult attempt(CaseRunResult.Ending ending, String... why) {
    return attempt(ending, List.of("kill"), why);
  }

  public static CaseRunResult attempt(
      CaseRunResult.Ending ending, List<String> faultGroups, String... why) {
    return new CaseRunResult(
        ending,
        false,
        List.of(why),
        Optional.empty(),
        Optional.of("raft-kv-register/20261122T010203.456"),
        ending == CaseRunResult.Ending.INVALID
            ? new CaseRunResult.Failure(
                "stale read", "", "1a2b3c4d", Optional.empty(), Optional.empty(), List.of())
            : CaseRunResult.Failure.NONE,
        Optional.empty(),
        new CaseRunResult.Times(NIGHT, Duration.ofMillis(1500), Duration.ofMillis(20)),
        new CaseRunResult.Metrics(
            90,
            8,
            2,
            Optional.of(4200L),
            new CaseRunResult.FaultCounts(4, 4, 3),
            Map.of("kill", 812L),
            faultGroups,
            Map.of("led-after-diff", 2),
            List.of("crashes"),
            false,
            Optional.empty(),
            Map.of()),
        List.of());
  }

  public static CaseReport report(SuiteCase one, CaseRunResult... attempts) {
    return CaseReport.of(one, List.of(attempts), List.of(), LocalDate.parse("2026-11-22"));
  }

  public static SuiteReport suite(CaseReport... cases) {
    return new SuiteReport(
        new SuiteReport.Request(
            "nightly",
            "workloads/suites/nightly.yaml",
            "0123456789abcdef",
            Optional.of(new SuiteShard(2, 4)),
            Optional.of(Duration.ofMinutes(20)),
            Optional.of(RequiredCases.ALL)),
        NIGHT,
        Duration.ofSeconds(1190),
        true,
        Map.of("minos", "1.0"),
        List.of(),
        List.of(cases),
        FindingSummary.NONE);
  }
}
