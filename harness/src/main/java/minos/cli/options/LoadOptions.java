package minos.cli.options;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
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

  /** Under dense faults, most clients hang at nodes that have just been cut off. */
  private static final int DENSE_CONCURRENCY = 30;

  private static final double DENSE_RATE = 150;
  private static final int DENSE_KEYS = 2;
  private static final int DENSE_CHANGES_PER_KEY = 3;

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
      description =
          "Number of concurrent clients (default: "
              + RunOptionDefaults.CONCURRENCY
              + "; 30 under dense faults, unless clients are programs).")
  private @Nullable Integer concurrency;

  @Option(
      names = "--rate",
      paramLabel = "OPS",
      description =
          "Operations per second, over all clients; 0 for as many as possible (default: "
              + RunOptionDefaults.RATE
              + "). Under dense faults a limit, below which the rate follows the store (default:"
              + " 150).")
  private @Nullable Double rate;

  @Option(
      names = "--keys",
      paramLabel = "N",
      description =
          "Number of objects (default: "
              + RunOptionDefaults.KEYS
              + "; under dense faults 2, each replaced after a few changes).")
  private @Nullable Integer keys;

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
    BadArguments.unless(
        concurrency == null || concurrency >= 1,
        "--concurrency " + concurrency + ": must be at least 1");
    BadArguments.unless(
        concurrency == null || concurrency <= CONCURRENCY_MAX,
        "--concurrency " + concurrency + ": must be at most " + CONCURRENCY_MAX);
    BadArguments.unless(
        rate == null || (rate >= 0 && Double.isFinite(rate)),
        "--rate "
            + rate
            + ": must be a number of operations per second, or 0 for as many as possible");
    BadArguments.unless(keys == null || keys >= 1, "--keys " + keys + ": must be at least 1");
  }

  /** Rejects settings that the workload does not have. */
  public void validateSettings(Workload chosen) throws BadArguments {

    SettingsValidator.validate(clients(chosen.name()), chosen);
  }

  /** Adds the checks that the system promises, unless the user chose others. */
  void addPromisedChecks(SystemUnderTest tested, Workload chosen) {
    tested
        .promisedChecks(chosen.name())
        .ifPresent(
            promised -> settings.putIfAbsent(RunChecker.SETTING, RunChecker.setting(promised)));
  }

  /** Chooses the load that dense faults need, as far as the user has left it open. */
  void addDenseDefaults(SystemUnderTest tested, Workload chosen) {
    if (keys == null && chosen.settings().containsKey(WorkloadSettings.CHANGES_PER_KEY)) {
      settings.putIfAbsent(WorkloadSettings.CHANGES_PER_KEY, String.valueOf(DENSE_CHANGES_PER_KEY));
    }
    keys = Objects.requireNonNullElse(keys, DENSE_KEYS);
    rate = Objects.requireNonNullElse(rate, DENSE_RATE);
    if (concurrency == null && !tested.hasCostlyClients()) {
      concurrency = DENSE_CONCURRENCY;
    }
  }

  boolean pipelinesRequests() {
    return settings.containsKey(WorkloadSettings.PIPELINE);
  }

  ClientPlan clients(String workload) {
    Map<String, String> all = new TreeMap<>(settings);
    if (checks != null) {
      all.put(RunChecker.SETTING, RunChecker.setting(checks));
    }
    return new ClientPlan(
            workload,
            Objects.requireNonNullElse(concurrency, Integer.valueOf(RunOptionDefaults.CONCURRENCY)),
            Objects.requireNonNullElse(rate, Double.valueOf(RunOptionDefaults.RATE)),
            Objects.requireNonNullElse(keys, Integer.valueOf(RunOptionDefaults.KEYS)))
        .with(new WorkloadSettings(all));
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
