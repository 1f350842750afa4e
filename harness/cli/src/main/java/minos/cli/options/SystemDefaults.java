package minos.cli.options;

import static minos.run.RunOptions.CONCURRENCY;
import static minos.run.RunOptions.FAULTS;
import static minos.run.RunOptions.FAULT_INTERVAL;
import static minos.run.RunOptions.FAULT_SCHEDULE;
import static minos.run.RunOptions.FAULT_SCRIPT;
import static minos.run.RunOptions.HOSTS;
import static minos.run.RunOptions.KEYS;
import static minos.run.RunOptions.LATENCY;
import static minos.run.RunOptions.NODES;
import static minos.run.RunOptions.RATE;
import static minos.run.RunOptions.SET;
import static minos.run.RunOptions.VAR;
import static minos.run.RunOptions.WORKLOAD;
import static minos.run.RunOptions.WORLD;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.cli.BadArguments;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.run.BallastLimits;
import minos.run.DescribedStore;
import minos.run.RunChecker;
import minos.run.RunDescription;
import minos.run.Workload;
import minos.run.WorkloadSettings;

/**
 * Fills in the defaults of the system under test for options that the user omitted. The dense fault
 * schedule (short, overlapping faults that follow events in the store) has its own load defaults.
 */
final class SystemDefaults {
  /** The key of the node count in {@code --nodes} if the nodes have no roles. */
  static final String NO_ROLE = "";

  /** High, because the dense fault schedule leaves most clients blocked on isolated nodes. */
  private static final int DENSE_CONCURRENCY = 30;

  private static final double DENSE_RATE = 150;
  private static final int DENSE_KEYS = 2;
  private static final int DENSE_CHANGES_PER_KEY = 3;

  private SystemDefaults() {}

  /**
   * Adds the {@link SystemUnderTest#defaultOptions} that do not conflict with the user's choices.
   */
  static RunDescription withDefaultsOf(SystemUnderTest system, RunDescription userOptions)
      throws BadArguments {
    Map<String, String> defaultValues = new HashMap<>(system.defaultOptions());
    defaultValues.values().removeIf(String::isEmpty);
    RunDescription defaults = ResolvedRun.parse(defaultValues);
    // With --fault-interval, use the standard schedule instead of the system's adaptive one.
    boolean intervalOverridesSchedule =
        userOptions.has(FAULT_INTERVAL)
            && (defaults.faultTiming().isDense()
                || defaults.get(FAULT_SCHEDULE) == SchedulePattern.POWER_LOSS_FIRST);
    if (intervalOverridesSchedule
        || userOptions.has(FAULTS)
        || userOptions.has(FAULT_SCRIPT)
        || userOptions.has(FAULT_SCHEDULE)) {
      defaults = defaults.without(FAULTS, FAULT_SCRIPT, FAULT_SCHEDULE, FAULT_INTERVAL);
    }
    // The dense schedule sets its own load, so drop the defaults that were tuned for a known bug.
    if (userOptions.faultTiming().isDense()) {
      defaults = defaults.without(LATENCY, RATE, KEYS);
    }
    // The system's --set values are meant for its own default workload.
    if (userOptions.has(WORKLOAD)) {
      defaults = defaults.without(SET);
    }
    if (userOptions.has(HOSTS)) {
      defaults = defaults.without(WORLD);
    }
    // Machines and pods often share their clock with others, so it changes only on request.
    if (defaults.has(FAULTS) && userOptions.world().filter(World::isRemote).isPresent()) {
      List<String> names = new ArrayList<>(NamedFaults.splitNames(defaults.get(FAULTS)));
      names.removeIf(name -> name.startsWith(Fault.Family.CLOCK.label()));
      defaults = defaults.with(FAULTS, names.isEmpty() ? "none" : String.join(",", names));
    }
    boolean worldSupportsLatency =
        userOptions.withDefaults(defaults).world().filter(World::relaysMessages).isPresent();
    if (!worldSupportsLatency) {
      defaults = defaults.without(LATENCY);
    }
    return userOptions
        .withDefaults(defaults)
        .withDefaultEntries(SET, defaults.get(SET))
        .withDefaultEntries(VAR, defaults.get(VAR));
  }

  /** The number of nodes that the user chose, or the default of the system. */
  static int nodeCount(SystemUnderTest system, RunDescription options) {
    if (system.roles().areNamed()) {
      return system.roles().nodeCount();
    }
    int count = options.get(NODES).getOrDefault(NO_ROLE, 0);
    if (options.has(NODES)) {
      return count;
    }
    // Without --nodes, count is the default of that option.
    int defaultCount = system.hasPeers() ? options.find(HOSTS).map(List::size).orElse(count) : 1;
    return system.definedNodes().orElse(defaultCount);
  }

  /** Adds checks for the system's guarantees, and the load defaults of the dense schedule. */
  static RunDescription withLoadDefaults(
      SystemUnderTest system, Workload workload, RunDescription userOptions) {
    Map<String, String> settings = new HashMap<>();
    system
        .promisedChecks(workload.name())
        .ifPresent(checks -> settings.put(RunChecker.CHECKS_SETTING, RunChecker.toSetting(checks)));
    system
        .profile()
        .weakReadGuarantee()
        .ifPresent(reads -> settings.put(WorkloadSettings.READS, reads));
    if (!userOptions.faultTiming().isDense()) {
      return userOptions.withDefaultEntries(SET, settings);
    }
    if (system instanceof DescribedStore && !system.isAttached()) {
      settings.put(WorkloadSettings.BALLAST, BallastLimits.DEFAULT_VALUE_SIZE.label());
    }
    if (!userOptions.has(KEYS)
        && workload.settings().containsKey(WorkloadSettings.CHANGES_PER_KEY)) {
      settings.put(WorkloadSettings.CHANGES_PER_KEY, String.valueOf(DENSE_CHANGES_PER_KEY));
    }
    RunDescription dense =
        userOptions
            .withDefaultEntries(SET, settings)
            .withDefault(KEYS, DENSE_KEYS)
            .withDefault(RATE, DENSE_RATE);
    return system.hasCostlyClients() ? dense : dense.withDefault(CONCURRENCY, DENSE_CONCURRENCY);
  }
}
