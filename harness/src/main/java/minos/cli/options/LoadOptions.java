package minos.cli.options;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import minos.cli.BadArguments;
import minos.cluster.SystemUnderTest;
import minos.results.RunOptionDefaults;
import minos.run.ClientPlan;
import minos.run.FaultPlan;
import minos.run.RunChecker;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.time.Durations;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how long and how much clients ask, and how their workload is set up. */
public final class LoadOptions {
  private static final int CONCURRENCY_MAX = 10_000;

  @Option(
      names = "--time",
      paramLabel = "30s",
      description =
          "How long clients send operations: 500ms, 30s, 5m, 1h; simulated time with --in sim"
              + " (default: "
              + RunOptionDefaults.TIME
              + ", or longer if --fault-script needs it).")
  private @Nullable Duration time;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      defaultValue = RunOptionDefaults.CONCURRENCY,
      description = "Number of concurrent clients (default: ${DEFAULT-VALUE}).")
  private int concurrency;

  @Option(
      names = "--rate",
      paramLabel = "OPS",
      defaultValue = RunOptionDefaults.RATE,
      description =
          "Operations per second, over all clients; 0 for as many as possible (default:"
              + " ${DEFAULT-VALUE}).")
  private double rate;

  @Option(
      names = "--keys",
      paramLabel = "N",
      defaultValue = RunOptionDefaults.KEYS,
      description = "Number of objects (default: ${DEFAULT-VALUE}).")
  private int keys;

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      split = ",",
      description =
          "Setting of a workload, such as max-txn-length=2 or availability=total (all operations"
              + " must succeed). See: minos list.")
  private Map<String, String> settings = new TreeMap<>();

  @Option(
      names = "--checks",
      paramLabel = "NAME,...",
      completionCandidates = CompletionCandidates.Checks.class,
      description =
          "Aggregate checks to run instead of the workload's checker, for a store that promises"
              + " less, such as at-least-once (see: minos list).")
  private @Nullable String checks;

  void requireSizes() throws BadArguments {
    BadArguments.unless(
        time == null || !time.isZero(), "--time 0s: must be longer than 0, such as 30s");
    BadArguments.unless(concurrency >= 1, "--concurrency " + concurrency + ": must be at least 1");
    BadArguments.unless(
        concurrency <= CONCURRENCY_MAX,
        "--concurrency " + concurrency + ": must be at most " + CONCURRENCY_MAX);
    BadArguments.unless(
        rate >= 0 && Double.isFinite(rate),
        "--rate "
            + rate
            + ": must be a number of operations per second, or 0 for as many as possible");
    BadArguments.unless(keys >= 1, "--keys " + keys + ": must be at least 1");
  }

  /** Rejects settings that the workload does not have. */
  public void validateSettings(Workload chosen) throws BadArguments {

    SettingsValidator.validate(clients(chosen.name()), chosen);
  }

  /** Adds the checks that the system promises, unless the user chose others. */
  public void addDefaultSettings(SystemUnderTest tested, Workload chosen) {
    tested
        .promisedChecks(chosen.name())
        .ifPresent(
            promised -> settings.putIfAbsent(RunChecker.SETTING, RunChecker.setting(promised)));
  }

  boolean pipelinesRequests() {
    return settings.containsKey(WorkloadSettings.PIPELINE);
  }

  ClientPlan clients(String workload) {
    Map<String, String> all = new TreeMap<>(settings);
    if (checks != null) {
      all.put(RunChecker.SETTING, RunChecker.setting(checks));
    }
    return new ClientPlan(workload, concurrency, rate, keys).with(new WorkloadSettings(all));
  }

  /** The time that the user chose; otherwise the usual one, or more if a fault script needs it. */
  Duration time(FaultPlan plan) {
    if (time != null) {
      return time;
    }
    Duration usual = Durations.parse(RunOptionDefaults.TIME);
    return plan.script().map(script -> script.time(usual)).orElse(usual);
  }
}
