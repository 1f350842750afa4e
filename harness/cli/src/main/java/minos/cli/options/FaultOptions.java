package minos.cli.options;

import static minos.run.RunOptions.FAULTS;
import static minos.run.RunOptions.FAULT_SCRIPT;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cluster.Capability;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.SchedulePattern;
import minos.results.FaultsJson;
import minos.results.FileAccessException;
import minos.results.Scenario;
import minos.run.FaultSelection;
import minos.run.RunDescription;

/** Builds a fault selection from the fault and schedule options. */
public final class FaultOptions {
  private FaultOptions() {}

  /**
   * Builds and validates the fault selection.
   *
   * @param missingCapabilities the capabilities that the world lacks, each with its reason
   */
  static FaultSelection selection(
      RunDescription options,
      SystemUnderTest system,
      int nodes,
      Map<Capability, String> missingCapabilities)
      throws BadArguments {
    FaultTiming timing = options.faultTiming();
    if (options.has(FAULT_SCRIPT)) {
      BadArguments.unless(
          !options.has(FAULTS), "--fault-script already contains the faults; drop --faults");
      BadArguments.unless(
          timing.equals(FaultTiming.DEFAULT),
          "--fault-script already contains the time of each fault; drop --fault-schedule and "
              + "--fault-interval");
    }
    // The user's faults, else the system's, else the default of the option.
    String requestedFaults = options.find(FAULTS).or(system::faults).orElse(options.get(FAULTS));
    List<String> scheduleFaults = faultsOfSchedule(timing, options.has(FAULTS));
    FaultSelection selection =
        FaultSelection.from(options)
            .withNames(
                scheduleFaults.isEmpty()
                    ? NamedFaults.splitNames(requestedFaults)
                    : scheduleFaults);
    if (options.has(FAULT_SCRIPT)) {
      selection =
          selection.withScript(Optional.of(readScript(options.get(FAULT_SCRIPT), system, nodes)));
    }
    requireSupported(
        selection,
        FaultSupport.of(system, nodes, missingCapabilities),
        sourceOption(options, requestedFaults, scheduleFaults));
    return selection;
  }

  /** The option that selected the faults, for error messages. */
  private static String sourceOption(
      RunDescription options, String requestedFaults, List<String> scheduleFaults) {
    if (options.has(FAULT_SCRIPT)) {
      return "--fault-script " + options.get(FAULT_SCRIPT);
    }
    if (!scheduleFaults.isEmpty()) {
      return "--fault-schedule " + options.faultTiming().pattern().label();
    }
    return "--faults " + requestedFaults + (options.has(FAULTS) ? "" : " (the default)");
  }

  /**
   * The faults that the schedule itself dictates; usually none.
   *
   * @param userChoseFaults whether {@code --faults} was given, which conflicts with such a schedule
   */
  public static List<String> faultsOfSchedule(FaultTiming timing, boolean userChoseFaults)
      throws BadArguments {
    List<String> scheduleFaults = timing.pattern().fixedFaults();
    if (userChoseFaults && !scheduleFaults.isEmpty()) {
      throw new BadArguments(
          "--fault-schedule %s picks its own faults (%s); drop --faults"
              .formatted(timing.pattern().label(), String.join(", ", scheduleFaults)));
    }
    return scheduleFaults;
  }

  /**
   * Rejects a selection that is unsupported or conflicts with its schedule.
   *
   * @param source the option that selected the faults, as a prefix for the error message
   */
  public static void requireSupported(FaultSelection selection, FaultSupport support, String source)
      throws BadArguments {
    SchedulePattern schedule = selection.timing().pattern();
    Optional<String> conflict =
        ArgumentChecks.parseOrReject(source + ": ", () -> selection.findConflict(support));
    BadArguments.unless(
        conflict.isEmpty(), "--fault-schedule " + schedule.label() + ": " + conflict.orElse(""));
  }

  /**
   * The scenario (a fault script with run options) in {@code --fault-script}. Empty if that option
   * is unset, names a plain script, or is combined with {@code --faults}.
   */
  static Optional<Scenario> scenario(RunDescription options) throws BadArguments {
    try {
      return options.has(FAULT_SCRIPT) && !options.has(FAULTS)
          ? Scenario.readFile(options.get(FAULT_SCRIPT))
          : Optional.empty();
    } catch (FileAccessException e) {
      throw new BadArguments("--fault-script: " + e.getMessage());
    }
  }

  private static FaultScript readScript(Path file, SystemUnderTest system, int nodes)
      throws BadArguments {
    int firstNode = system.firstNode();
    // If the system numbers its nodes from n0, a script may still number them from n1. So for three
    // nodes, accept n0 to n3. FirstNodeNumber picks the numbering later.
    List<String> names = Deployment.nodeNames(firstNode, nodes + 1 - firstNode);
    try {
      return FaultsJson.read(file, names);
    } catch (FileAccessException e) {
      throw new BadArguments("--fault-script: " + e.getMessage());
    }
  }

  /**
   * How long a run lasts without {@code --time}; a fault script may need longer than the default.
   */
  static Duration runDuration(
      RunDescription options, Optional<FaultScript> script, Duration defaultTime)
      throws BadArguments {
    try {
      boolean isHandWritten =
          script.isPresent()
              && options.has(FAULT_SCRIPT)
              && !FaultsJson.isRecorded(options.get(FAULT_SCRIPT));
      return script
          .map(it -> isHandWritten ? it.runTimeWithoutGrace(defaultTime) : it.runTime(defaultTime))
          .orElse(defaultTime);
    } catch (FileAccessException e) {
      throw new BadArguments("--fault-script: " + e.getMessage());
    }
  }

  /** A warning about keys in the fault script that have no effect. */
  public static Optional<String> ignoredKeysWarning(RunDescription options)
      throws FileAccessException {
    List<String> keys =
        options.has(FAULT_SCRIPT) ? FaultsJson.ignoredKeys(options.get(FAULT_SCRIPT)) : List.of();
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "warning: %s: ignoring the keys %s"
                .formatted(options.get(FAULT_SCRIPT), String.join(", ", keys)));
  }
}
