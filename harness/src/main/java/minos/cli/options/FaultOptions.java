package minos.cli.options;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import minos.results.RunOptionDefaults;
import minos.run.FaultPlan;
import minos.text.ClosestMatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose faults and their times. */
public final class FaultOptions {
  @Option(
      names = "--faults",
      paramLabel = "LIST|available|all|none",
      completionCandidates = CompletionCandidates.Faults.class,
      description =
          "Faults to inject (default: "
              + RunOptionDefaults.FAULTS
              + "; available for a described store).")
  private @Nullable String faults;

  @Option(
      names = "--fault-script",
      paramLabel = "FILE",
      description =
          "Inject the faults in an earlier run's faults.json at the same times, instead of"
              + " --faults.")
  private @Nullable Path faultScript;

  @Option(
      names = "--fault-schedule",
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Schedules.class,
      defaultValue = "turns",
      description =
          "Schedule of the faults (default: turns; dense for a described store unless you choose"
              + " faults; see: minos list).")
  private String faultSchedule = "";

  @Option(
      names = "--fault-interval",
      paramLabel = "10s",
      description = "Average time from one fault to the next (default: 8s, less in short runs).")
  private @Nullable Duration faultInterval;

  @Option(
      names = "--recovery",
      paramLabel = "30s",
      description =
          "Fail (exit code 1) unless clients are served again within this time after all faults"
              + " were healed (default: exit code 2 after 30s, or longer if elections are slow).")
  private @Nullable Duration recovery;

  /**
   * Rejects options that are wrong wherever the nodes run: in containers, in the simulation or as
   * processes.
   */
  void validate(SystemUnderTest tested, int nodes) throws BadArguments {
    BadArguments.unless(
        faults == null || faultScript == null,
        "--fault-script already contains the faults; drop --faults");
    requireTiming();
    FaultPlan ignored = plan(tested, nodes, Map.of());
  }

  /**
   * @param lacks faults' capabilities that are missing there, and why
   */
  FaultPlan plan(SystemUnderTest tested, int nodes, Map<Capability, String> lacks)
      throws BadArguments {
    Optional<FaultScript> script = script(tested, nodes);
    return new FaultPlan(
        names(tested, nodes, lacks, script), script, timing(), Optional.ofNullable(recovery));
  }

  private Optional<FaultScript> script(SystemUnderTest tested, int nodes) throws BadArguments {
    if (faultScript == null) {
      return Optional.empty();
    }
    int first = tested.firstNode();
    List<String> names = Deployment.nodeNames(first, nodes + 1 - first); // see FirstNodeNumber
    try {
      return Optional.of(FaultsJson.read(faultScript, names));
    } catch (FileAccessException e) {
      throw new BadArguments("--fault-script: " + e.getMessage());
    }
  }

  /** A warning about keys in the fault script that have no effect. */
  public Optional<String> ignoredKeys() throws FileAccessException {
    List<String> keys = faultScript == null ? List.of() : FaultsJson.ignoredKeys(faultScript);
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "warning: %s: ignoring the unknown keys %s"
                .formatted(faultScript, String.join(", ", keys)));
  }

  private List<String> names(
      SystemUnderTest tested,
      int nodes,
      Map<Capability, String> lacks,
      Optional<FaultScript> script)
      throws BadArguments {
    String asked = faults == null ? tested.faults().orElse(RunOptionDefaults.FAULTS) : faults;
    List<String> own = timing().pattern().faults();
    FaultSupport breakable = FaultSupport.of(tested, nodes, lacks);
    List<String> names =
        script.isPresent() ? script.get().labels() : own.isEmpty() ? NamedFaults.names(asked) : own;
    try {
      Optional<String> objection =
          timing().pattern().conflict(NamedFaults.of(names, breakable), nodes);
      if (objection.isPresent()) {
        throw new BadArguments("--fault-schedule " + faultSchedule + ": " + objection.get());
      }
      return names;
    } catch (IllegalArgumentException e) {
      String option = script.isPresent() ? "--fault-script: " : "--faults " + asked + ": ";
      throw new BadArguments(option + e.getMessage());
    }
  }

  private void requireTiming() throws BadArguments {
    List<String> own = timing().pattern().faults();
    BadArguments.unless(
        faultScript == null || timing().equals(FaultTiming.DEFAULT),
        "--fault-script already contains the time of each fault; drop --fault-schedule and "
            + "--fault-interval");
    BadArguments.unless(
        faults == null || own.isEmpty(),
        "--fault-schedule %s picks its own faults (%s); drop --faults"
            .formatted(faultSchedule, String.join(", ", own)));
    BadArguments.unless(
        recovery == null || !recovery.isZero(),
        "--recovery 0s: must be longer than 0, such as 30s");
  }

  boolean isDense() {
    return faultSchedule.equals(SchedulePattern.DENSE.label());
  }

  private FaultTiming timing() throws BadArguments {
    return timing(faultSchedule, faultInterval);
  }

  /** Parses the options {@code --fault-schedule} and {@code --fault-interval}. */
  public static FaultTiming timing(String schedule, @Nullable Duration interval)
      throws BadArguments {
    BadArguments.unless(
        interval == null || !interval.isZero(),
        "--fault-interval 0s: must be longer than 0, such as 10s");
    Optional<SchedulePattern> rhythm = SchedulePattern.byLabel(schedule);
    if (rhythm.isEmpty()) {
      List<String> known =
          Arrays.stream(SchedulePattern.values()).map(SchedulePattern::label).toList();
      throw new BadArguments(ClosestMatch.unknownMessage("--fault-schedule", schedule, known));
    }
    return new FaultTiming(rhythm.get(), Optional.ofNullable(interval));
  }
}
