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

/** Turns the options that choose faults and their times into a selection. */
public final class FaultOptions {
  private FaultOptions() {}

  /**
   * @param lacks capabilities that are missing where the nodes run, and why
   */
  static FaultSelection selection(
      RunDescription options, SystemUnderTest system, int nodes, Map<Capability, String> lacks)
      throws BadArguments {
    FaultTiming timing = options.faultTiming();
    BadArguments.unless(
        !options.has(FAULTS) || !options.has(FAULT_SCRIPT),
        "--fault-script already contains the faults; drop --faults");
    BadArguments.unless(
        !options.has(FAULT_SCRIPT) || timing.equals(FaultTiming.DEFAULT),
        "--fault-script already contains the time of each fault; drop --fault-schedule and "
            + "--fault-interval");
    String asked = options.find(FAULTS).or(system::faults).orElse(options.get(FAULTS));
    List<String> own = ownFaults(timing, options.has(FAULTS));
    FaultSelection selection =
        FaultSelection.from(options).of(own.isEmpty() ? NamedFaults.names(asked) : own);
    if (options.has(FAULT_SCRIPT)) {
      selection = selection.scripted(Optional.of(script(options.get(FAULT_SCRIPT), system, nodes)));
    }
    requirePossible(selection, FaultSupport.of(system, nodes, lacks), source(options, asked, own));
    return selection;
  }

  /** Where the faults come from, in the words of the user. */
  private static String source(RunDescription options, String asked, List<String> ofSchedule) {
    if (options.has(FAULT_SCRIPT)) {
      return "--fault-script " + options.get(FAULT_SCRIPT);
    }
    if (!ofSchedule.isEmpty()) {
      return "--fault-schedule " + options.faultTiming().pattern().label();
    }
    return "--faults " + asked + (options.has(FAULTS) ? "" : " (the default)");
  }

  /**
   * The faults that a schedule picks itself; usually none.
   *
   * @param areChosen whether the user chose faults, which such a schedule refuses
   */
  public static List<String> ownFaults(FaultTiming timing, boolean areChosen) throws BadArguments {
    List<String> own = timing.pattern().faults();
    BadArguments.unless(
        !areChosen || own.isEmpty(),
        "--fault-schedule %s picks its own faults (%s); drop --faults"
            .formatted(timing.pattern().label(), String.join(", ", own)));
    return own;
  }

  /**
   * @param source of the faults, with which the message begins
   */
  public static void requirePossible(FaultSelection selection, FaultSupport support, String source)
      throws BadArguments {
    SchedulePattern schedule = selection.timing().pattern();
    Optional<String> conflict =
        ArgumentChecks.parsed(source + ": ", () -> selection.conflict(support));
    BadArguments.unless(
        conflict.isEmpty(), "--fault-schedule " + schedule.label() + ": " + conflict.orElse(""));
  }

  /** The scenario that {@code --fault-script} names; empty for a plain script, or none. */
  static Optional<Scenario> scenario(RunDescription options) throws BadArguments {
    try {
      return options.has(FAULT_SCRIPT) && !options.has(FAULTS)
          ? Scenario.in(options.get(FAULT_SCRIPT))
          : Optional.empty();
    } catch (FileAccessException e) {
      throw new BadArguments("--fault-script: " + e.getMessage());
    }
  }

  private static FaultScript script(Path file, SystemUnderTest system, int nodes)
      throws BadArguments {
    int first = system.firstNode();
    List<String> names = Deployment.nodeNames(first, nodes + 1 - first); // see FirstNodeNumber
    try {
      return FaultsJson.read(file, names);
    } catch (FileAccessException e) {
      throw new BadArguments("--fault-script: " + e.getMessage());
    }
  }

  /** How long a run lasts without {@code --time}; a fault script may need more than is usual. */
  static Duration time(RunDescription options, Optional<FaultScript> script, Duration usual)
      throws BadArguments {
    try {
      boolean isWritten =
          script.isPresent()
              && options.has(FAULT_SCRIPT)
              && !FaultsJson.isRecorded(options.get(FAULT_SCRIPT));
      return script.map(it -> isWritten ? it.timeAsWritten(usual) : it.time(usual)).orElse(usual);
    } catch (FileAccessException e) {
      throw new BadArguments("--fault-script: " + e.getMessage());
    }
  }

  /** A warning about keys in the fault script that have no effect. */
  public static Optional<String> ignoredKeys(RunDescription options) throws FileAccessException {
    List<String> keys =
        options.has(FAULT_SCRIPT) ? FaultsJson.ignoredKeys(options.get(FAULT_SCRIPT)) : List.of();
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "warning: %s: ignoring the keys %s"
                .formatted(options.get(FAULT_SCRIPT), String.join(", ", keys)));
  }
}
