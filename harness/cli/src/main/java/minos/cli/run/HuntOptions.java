package minos.cli.run;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cli.options.CompletionCandidates;
import minos.cli.options.FaultOptions;
import minos.cli.options.FirstNodeNumber;
import minos.cluster.SystemUnderTest;
import minos.cluster.capability.PlantableFlaws;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.hunt.BugDetector;
import minos.hunt.Hunt;
import minos.hunt.TrialConditions;
import minos.run.FaultSelection;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Workload;
import minos.text.ClosestMatch;
import picocli.CommandLine.Option;

/** The options of {@code minos hunt} for flaws (planted bugs), workloads, faults and detectors. */
final class HuntOptions {
  private static final String MIXED_WORKLOAD = "mixed";

  @Option(
      names = "--flaw",
      paramLabel = "ID",
      completionCandidates = CompletionCandidates.Flaws.class,
      description =
          "Hunt only this flaw, or "
              + Hunt.NO_FLAW
              + " for nodes without one; may be repeated (default: all flaws that a run can show,"
              + " and --flaw "
              + Hunt.NO_FLAW
              + "; with --judge history only flaws that clients can see).")
  private List<String> flaws = new ArrayList<>();

  @Option(
      names = "--workload",
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Workloads.class,
      description =
          "Use only this workload; may be repeated (default: "
              + MIXED_WORKLOAD
              + ", which has several kinds of objects).")
  private List<String> workloads = new ArrayList<>();

  @Option(
      names = "--faults",
      paramLabel = "LIST",
      completionCandidates = CompletionCandidates.Faults.class,
      description =
          "Faults to inject, as in run; may be repeated (default: "
              + TrialConditions.SWARM
              + ", which draws faults, network and disks from the seed of each run).")
  private List<String> faults = new ArrayList<>();

  @Option(
      names = "--judge",
      paramLabel = "NAME",
      description =
          "Count only flaws that this detector catches: invariant, history, node or liveness; may"
              + " be repeated (default: all of them).")
  private List<String> detectorNames = new ArrayList<>();

  Map<String, Workload> workloads(InstalledExtensions extensions, SystemUnderTest system)
      throws BadArguments {
    List<String> supported =
        extensions.workloads().stream()
            .map(Workload::name)
            .filter(name -> system.refuses(name).isEmpty())
            .toList();
    List<String> defaults =
        supported.contains(MIXED_WORKLOAD) ? List.of(MIXED_WORKLOAD) : supported;
    List<String> names = workloads.isEmpty() ? defaults : workloads;
    Map<String, Workload> chosen = new LinkedHashMap<>();
    for (String name : names) {
      chosen.put(name, extensions.workload(name));
    }
    return chosen;
  }

  /**
   * Returns the chosen flaws. Defaults to all detectable flaws, plus a control without a flaw,
   * which reveals false alarms.
   */
  List<String> flaws(SystemUnderTest system) throws BadArguments {
    boolean clientsOnly = detectors().equals(EnumSet.of(BugDetector.HISTORY));
    InstalledExtensions.requireKnownFlaws(
        flaws.stream().filter(flaw -> !flaw.equals(Hunt.NO_FLAW)).toList(), system);
    if (!flaws.isEmpty()) {
      return flaws.stream().distinct().toList();
    }
    Stream<String> detectable =
        system.flaws().keySet().stream()
            .sorted()
            .filter(flaw -> !isUnitTestOnly(system, flaw))
            .filter(flaw -> !clientsOnly || isSeenByClients(system, flaw));
    return Stream.concat(Stream.of(Hunt.NO_FLAW), detectable).toList();
  }

  /** The flaws that a default hunt skips; empty if the user chose the flaws. */
  List<String> skippedFlaws(PlantableFlaws system) {
    if (!flaws.isEmpty()) {
      return List.of();
    }
    return system.flaws().keySet().stream().filter(flaw -> isUnitTestOnly(system, flaw)).toList();
  }

  /** Whether only a unit test can expose the flaw. Such flaws are hunted only on request. */
  private static boolean isUnitTestOnly(PlantableFlaws system, String flaw) {
    return waysToReveal(system, flaw).contains(PlantableFlaws.SCENE);
  }

  private static boolean isSeenByClients(PlantableFlaws system, String flaw) {
    return waysToReveal(system, flaw).contains(PlantableFlaws.CLIENTS);
  }

  private static Set<String> waysToReveal(PlantableFlaws system, String flaw) {
    return system.sights().getOrDefault(flaw, Set.of());
  }

  /** Each combination of a fault list and a workload to try. */
  List<TrialConditions> conditions(
      RunDescription options,
      Map<String, Workload> workloadsByName,
      SystemUnderTest system,
      FaultSupport support)
      throws BadArguments {
    List<TrialConditions> conditions = new ArrayList<>();
    for (String faultList : faultLists(options)) {
      if (!faultList.equals(TrialConditions.SWARM)) {
        FaultSelection selection =
            new FaultSelection(
                NamedFaults.splitNames(faultList),
                /* script= */ Optional.empty(),
                options.faultTiming());
        FaultOptions.requireSupported(selection, support, "--faults " + faultList);
        // Throws if a fault names a node that does not exist.
        int unused = FirstNodeNumber.choose(system, support.nodeCount(), selection);
      }
      workloadsByName
          .keySet()
          .forEach(workload -> conditions.add(new TrialConditions(workload, faultList)));
    }
    return conditions;
  }

  /**
   * Returns the comma-separated fault lists to try; some schedules choose the faults themselves.
   */
  private List<String> faultLists(RunDescription options) throws BadArguments {
    boolean hasTimingOption =
        options.has(RunOptions.FAULT_SCHEDULE) || options.has(RunOptions.FAULT_INTERVAL);
    if (hasTimingOption && faults.contains(TrialConditions.SWARM)) {
      throw new BadArguments(
          "--faults swarm draws its own schedule; drop --fault-schedule and --fault-interval");
    }
    List<String> scheduleFaults =
        FaultOptions.faultsOfSchedule(
            options.faultTiming(), /* userChoseFaults= */ !faults.isEmpty());
    if (!faults.isEmpty()) {
      return List.copyOf(faults);
    }
    if (!scheduleFaults.isEmpty()) {
      return List.of(String.join(",", scheduleFaults));
    }
    return List.of(hasTimingOption ? options.get(RunOptions.FAULTS) : TrialConditions.SWARM);
  }

  Set<BugDetector> detectors() throws BadArguments {
    Set<BugDetector> chosen = EnumSet.noneOf(BugDetector.class);
    List<String> labels = Arrays.stream(BugDetector.values()).map(BugDetector::label).toList();
    for (String name : detectorNames) {
      BadArguments.unless(
          labels.contains(name), ClosestMatch.unknownMessage("--judge", name, labels));
      chosen.add(List.of(BugDetector.values()).get(labels.indexOf(name)));
    }
    return chosen.isEmpty() ? EnumSet.allOf(BugDetector.class) : chosen;
  }
}
