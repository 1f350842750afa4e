package minos.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import minos.check.aggregate.AggregateChecks;
import minos.cli.options.TestOptions;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.model.Models;
import minos.report.WordWrap;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos list}: lists workloads, systems, faults, flaws and models. */
@Command(
    name = "list",
    header = "List workloads, systems, faults, flaws and models.",
    description = "",
    mixinStandardHelpOptions = true,
    footer = {"  minos list", "  minos list --program store.yaml"})
final class ListCommand implements Callable<Integer> {
  /** The name of the system that runs the store of a description file. */
  private static final String DESCRIBED = "exec";

  private final Console console;
  private final InstalledExtensions catalogue;

  @Option(
      names = "--program",
      paramLabel = "FILE",
      description = "List only what applies to the store that this file describes.")
  private @Nullable String program;

  ListCommand(Console console, InstalledExtensions catalogue) {
    this.console = console;
    this.catalogue = catalogue;
  }

  @Override
  public Integer call() throws BadArguments {
    if (program != null) {
      SystemUnderTest store = catalogue.system(DESCRIBED, TestOptions.words(program));
      printWorkloads(store);
      print("additional faults that this store defines (--faults)", store.customFaults());
      printLacks(store);
      return ExitCode.VALID;
    }
    printWorkloads(null);
    Map<String, String> systems = new TreeMap<>();
    for (SystemUnderTest system : catalogue.systems()) {
      systems.put(system.name(), system.summary() + " [" + worlds(system) + "]");
    }
    print("systems (--system)", systems);
    Map<String, String> versions = new LinkedHashMap<>();
    catalogue.versionedSystems().forEach(stores -> versions.putAll(stores.summaries()));
    print(
        "real stores, fetched on first use (--system NAME@VERSION; default: the newest version)",
        versions);
    print(
        "faults (--faults; all stands for a random one of each family, none for no faults)",
        NamedFaults.types());
    print("shapes of partitions between nodes (default: a random one)", NamedFaults.shapes());
    print(
        "targets of other faults, with kill as an example (default: random ones)",
        NamedFaults.targets());
    Map<String, String> rhythms = new LinkedHashMap<>();
    for (SchedulePattern rhythm : SchedulePattern.values()) {
      rhythms.put(rhythm.label(), rhythm.summary());
    }
    print("fault schedules (--fault-schedule)", rhythms);
    catalogue.systems().forEach(this::printLacks);
    for (SystemUnderTest system : catalogue.systems()) {
      print("flaws of " + system.name() + " (--flaw)", new TreeMap<>(system.flaws()));
    }
    print("models (check --model)", Models.summaries());
    print("consistency models (check --consistency)", InstalledExtensions.consistencies());
    print("aggregate checks (check --checks)", AggregateChecks.all());
    return ExitCode.VALID;
  }

  private void printWorkloads(@Nullable SystemUnderTest store) {
    Map<String, String> workloads = new TreeMap<>();
    List<Workload> all = store == null ? catalogue.workloads() : catalogue.workloads(store);
    for (Workload workload : all) {
      if (store == null || store.refuses(workload.name()).isEmpty()) {
        workloads.put(workload.name(), workload.summary());
      }
    }
    print("workloads (--workload)", workloads);
    Map<String, String> settings = new TreeMap<>();
    settings.put(
        WorkloadSettings.AVAILABILITY,
        "share of operations that must succeed: total, or a number from 0 to 1 (all workloads)");
    for (Workload workload : all) {
      if (workloads.containsKey(workload.name())) {
        settings.putAll(workload.settings());
      }
    }
    print("settings of workloads (--set)", settings);
  }

  private void printLacks(SystemUnderTest system) {
    for (World world : World.values()) {
      Map<String, String> lacks = new TreeMap<>();
      Map<String, String> means = new TreeMap<>();
      if (system.worlds().contains(world) && system.unavailable(world).isEmpty()) {
        system.lacks(world).forEach((capability, why) -> lacks.put(capability.label(), why));
        system.means(world).forEach((capability, how) -> means.put(capability.label(), how));
      }
      print("faults unavailable for " + system.name() + " in " + world.label(), lacks);
      print("how faults are injected into " + system.name() + " in " + world.label(), means);
    }
  }

  private static String worlds(SystemUnderTest system) {
    return List.of(World.values()).stream()
        .filter(system.worlds()::contains)
        .map(World::label)
        .collect(Collectors.joining(", "));
  }

  private void print(String heading, Map<String, String> entries) {
    if (entries.isEmpty()) {
      return;
    }
    int width = entries.keySet().stream().mapToInt(String::length).max().orElse(0);
    // A pipe gets long lines, so that grep finds whole entries.
    int columns = console.live() ? console.columns() : Integer.MAX_VALUE;
    console.say(heading);
    entries.forEach((name, summary) -> {
      String first = "  " + name + " ".repeat(width - name.length()) + "  ";
      WordWrap.hanging(first, summary, columns).forEach(line -> console.say(line.stripTrailing()));
    });
    console.say("");
  }
}
