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

/** The options of {@code minos hunt} that choose flaws, workloads, faults and detectors. */
final class HuntOptions {
  private static final String MIXED = "mixed";

  @Option(
      names = "--flaw",
      paramLabel = "ID",
      completionCandidates = CompletionCandidates.Flaws.class,
      description =
          "Hunt only this flaw, or "
              + Hunt.NONE
              + " for nodes without one; may be repeated (default: all flaws that a run can show,"
              + " and --flaw "
              + Hunt.NONE
              + "; with --judge history only flaws that clients can see).")
  private List<String> flaws = new ArrayList<>();

  @Option(
      names = "--workload",
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Workloads.class,
      description =
          "Use only this workload; may be repeated (default: "
              + MIXED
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
  private List<String> judges = new ArrayList<>();

  Map<String, Workload> workloads(InstalledExtensions extensions, SystemUnderTest tested)
      throws BadArguments {
    List<String> possible =
        extensions.workloads().stream()
            .map(Workload::name)
            .filter(name -> tested.refuses(name).isEmpty())
            .toList();
    List<String> usual = possible.contains(MIXED) ? List.of(MIXED) : possible;
    List<String> names = workloads.isEmpty() ? usual : workloads;
    Map<String, Workload> chosen = new LinkedHashMap<>();
    for (String name : names) {
      chosen.put(name, extensions.workload(name));
    }
    return chosen;
  }

  /**
   * The chosen flaws; by default all that the detectors may catch, and the store without a flaw,
   * which shows false alarms.
   */
  List<String> flaws(SystemUnderTest tested) throws BadArguments {
    boolean clientsOnly = judges().equals(EnumSet.of(BugDetector.HISTORY));
    InstalledExtensions.requireFlaws(
        flaws.stream().filter(flaw -> !flaw.equals(Hunt.NONE)).toList(), tested);
    return flaws.isEmpty()
        ? Stream.concat(
                Stream.of(Hunt.NONE),
                tested.flaws().keySet().stream()
                    .sorted()
                    .filter(flaw -> !isShownByTestOnly(tested, flaw))
                    .filter(flaw -> !clientsOnly || isSeenByClients(tested, flaw)))
            .toList()
        : flaws.stream().distinct().toList();
  }

  /** The flaws that a hunt for all of them leaves out; empty if the user chose the flaws. */
  List<String> leftOut(PlantableFlaws tested) {
    return tested.flaws().keySet().stream()
        .filter(flaw -> flaws.isEmpty() && isShownByTestOnly(tested, flaw))
        .toList();
  }

  /** Whether only a unit test can show a flaw; it is hunted only on request. */
  private static boolean isShownByTestOnly(PlantableFlaws tested, String flaw) {
    return tested.sights().getOrDefault(flaw, Set.of()).contains(PlantableFlaws.SCENE);
  }

  private static boolean isSeenByClients(PlantableFlaws tested, String flaw) {
    return tested.sights().getOrDefault(flaw, Set.of()).contains(PlantableFlaws.CLIENTS);
  }

  List<TrialConditions> conditions(
      RunDescription options,
      Map<String, Workload> chosen,
      SystemUnderTest tested,
      FaultSupport support)
      throws BadArguments {
    List<TrialConditions> conditions = new ArrayList<>();
    for (String each : faults(options)) {
      if (!each.equals(TrialConditions.SWARM)) {
        FaultSelection selection =
            new FaultSelection(NamedFaults.names(each), Optional.empty(), options.faultTiming());
        FaultOptions.requirePossible(selection, support, "--faults " + each);
        int unused = FirstNodeNumber.first(tested, support.nodes(), selection);
      }
      chosen.keySet().forEach(workload -> conditions.add(new TrialConditions(workload, each)));
    }
    return conditions;
  }

  /**
   * Returns the faults to inject, one list for each set of conditions; some schedules define their
   * own.
   */
  private List<String> faults(RunDescription options) throws BadArguments {
    boolean isTimed =
        options.has(RunOptions.FAULT_SCHEDULE) || options.has(RunOptions.FAULT_INTERVAL);
    BadArguments.unless(
        !isTimed || !faults.contains(TrialConditions.SWARM),
        "--faults swarm draws its own schedule; drop --fault-schedule and --fault-interval");
    List<String> own = FaultOptions.ownFaults(options.faultTiming(), !faults.isEmpty());
    if (!faults.isEmpty()) {
      return faults;
    }
    return !own.isEmpty()
        ? List.of(String.join(",", own))
        : List.of(isTimed ? options.get(RunOptions.FAULTS) : TrialConditions.SWARM);
  }

  Set<BugDetector> judges() throws BadArguments {
    Set<BugDetector> chosen = EnumSet.noneOf(BugDetector.class);
    List<String> known = Arrays.stream(BugDetector.values()).map(BugDetector::label).toList();
    for (String name : judges) {
      BadArguments.unless(
          known.contains(name), ClosestMatch.unknownMessage("--judge", name, known));
      chosen.add(List.of(BugDetector.values()).get(known.indexOf(name)));
    }
    return chosen.isEmpty() ? EnumSet.allOf(BugDetector.class) : chosen;
  }
}
