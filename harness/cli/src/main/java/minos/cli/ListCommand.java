package minos.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.aggregate.AggregateChecks;
import minos.cli.options.ResolvedRun;
import minos.cluster.PowerLossRule;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.model.Models;
import minos.report.WordWrap;
import minos.run.Workload;
import minos.run.WorkloadSettings;
import minos.text.ClosestMatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos list}: lists workloads, systems, faults, flaws (bugs to plant) and models. */
@Command(
    name = "list",
    header = "List workloads, systems, faults, flaws and models.",
    description = "",
    mixinStandardHelpOptions = true,
    footer = {"  minos list", "  minos list faults", "  minos list --program minos.yaml"})
final class ListCommand implements Callable<Integer> {
  /** The system that runs stores defined by a description file. */
  private static final String DESCRIBED_STORE_SYSTEM = "exec";

  private static final String ALL = "all";
  private static final List<String> TOPICS =
      List.of(
          "workloads",
          "settings",
          "systems",
          "stores",
          "faults",
          "schedules",
          "flaws",
          "models",
          "consistency",
          "checks");

  private static final int OVERVIEW_COLUMNS = 80;

  /** The maximum length of a topic's name list in the overview: about two lines. */
  private static final int NAMES_LENGTH_MAX = 100;

  private final Console console;
  private final InstalledExtensions extensions;

  @Parameters(
      arity = "0..1",
      paramLabel = "TOPIC",
      description =
          "What to explain: workloads, settings, systems, stores, faults, schedules, flaws, models,"
              + " consistency, checks, or all (default: an overview).")
  private @Nullable String topic;

  @Option(
      names = "--program",
      paramLabel = "FILE",
      description = "List only what applies to the store that this file describes.")
  private @Nullable String program;

  /** A heading, and a map from each name to its explanation. */
  private record TopicTable(String heading, Map<String, String> entries) {}

  ListCommand(Console console, InstalledExtensions extensions) {
    this.console = console;
    this.extensions = extensions;
  }

  @Override
  public Integer call() throws BadArguments {
    SystemUnderTest store =
        program == null
            ? null
            : extensions.system(DESCRIBED_STORE_SYSTEM, ResolvedRun.splitCommand(program));
    if (topic != null) {
      for (String topicName : expandTopic(topic)) {
        printTopic(topicName, store);
      }
    } else if (store != null) {
      printTopic("workloads", store);
      printTopic("settings", store);
      printFaultsOf(store);
    } else {
      printOverview();
    }
    return ExitCode.VALID;
  }

  private static List<String> expandTopic(String name) throws BadArguments {
    if (name.equals(ALL)) {
      return TOPICS;
    }
    List<String> known = new ArrayList<>(TOPICS);
    known.add(ALL);
    BadArguments.unless(known.contains(name), ClosestMatch.unknownMessage("topic", name, known));
    return List.of(name);
  }

  /** Prints one screen with the first few names of each topic. */
  private void printOverview() {
    for (String topicName : TOPICS) {
      List<String> names = new ArrayList<>();
      tables(topicName, /* store= */ null).forEach(table -> names.addAll(table.entries().keySet()));
      if (!names.isEmpty()) {
        String prefix = "%-13s".formatted(topicName);
        WordWrap.hanging(prefix, abridged(names), OVERVIEW_COLUMNS).forEach(console::say);
      }
    }
    console.say("");
    console.say("minos list TOPIC explains all names of a topic, such as: minos list faults");
    console.say("minos list all explains everything.");
  }

  private static String abridged(List<String> names) {
    int shownCount = names.size();
    while (shownCount > 1
        && String.join(", ", names.subList(0, shownCount)).length() > NAMES_LENGTH_MAX) {
      shownCount--;
    }
    String more =
        shownCount == names.size() ? "" : ", and " + (names.size() - shownCount) + " more";
    return String.join(", ", names.subList(0, shownCount)) + more;
  }

  private void printTopic(String name, @Nullable SystemUnderTest store) {
    tables(name, store).forEach(table -> printTable(table.heading(), table.entries()));
    if (!name.equals("faults")) {
      return;
    }
    if (store == null) {
      extensions.systems().forEach(this::printFaultSupport);
    } else {
      printFaultsOf(store);
    }
  }

  private List<TopicTable> tables(String name, @Nullable SystemUnderTest store) {
    return switch (name) {
      case "workloads" -> singleTable("workloads (--workload)", summaries(workloads(store)));
      case "settings" -> singleTable("settings of workloads (--set)", settings(workloads(store)));
      case "systems" -> singleTable("systems (--system)", systems());
      case "stores" -> stores();
      case "faults" -> faults();
      case "schedules" -> singleTable("fault schedules (--fault-schedule)", schedules());
      case "flaws" -> extensions.systems().stream().map(ListCommand::flaws).toList();
      case "models" -> singleTable("models (check --model)", Models.summaries());
      case "consistency" ->
          singleTable(
              "consistency models (check --consistency)", InstalledExtensions.consistencyModels());
      case "checks" ->
          singleTable("aggregate checks (check --checks)", AggregateChecks.summaries());
      default -> throw new IllegalArgumentException("unknown topic " + name);
    };
  }

  private static List<TopicTable> singleTable(String heading, Map<String, String> entries) {
    return List.of(new TopicTable(heading, entries));
  }

  private List<Workload> workloads(@Nullable SystemUnderTest store) {
    if (store == null) {
      return extensions.workloads();
    }
    return extensions.workloads(store).stream()
        .filter(workload -> store.refuses(workload.name()).isEmpty())
        .toList();
  }

  private static Map<String, String> summaries(List<Workload> workloads) {
    Map<String, String> summaries = new TreeMap<>();
    workloads.forEach(workload -> summaries.put(workload.name(), workload.summary()));
    return summaries;
  }

  private static Map<String, String> settings(List<Workload> workloads) {
    Map<String, String> settings = new TreeMap<>();
    settings.put(
        WorkloadSettings.AVAILABILITY,
        "share of operations that must succeed: total, or a number from 0 to 1 (all workloads)");
    settings.put(
        WorkloadSettings.BALLAST,
        "largest value of a described store's ballast: 1k to 1m, or off (1m under dense faults)");
    settings.put(
        WorkloadSettings.MIN_OPERATIONS,
        "the load goes on past its time until it has so many operations (all workloads)");
    settings.put(
        WorkloadSettings.MIN_CHANGES,
        "the load goes on past its time until so many changes are acknowledged (all workloads)");
    settings.put(
        WorkloadSettings.MIN_ROUNDS,
        "the load goes on past its time until a scenario has had so many rounds (all workloads)");
    settings.put(
        PowerLossRule.SETTING,
        "which unsynced writes plain processes can lose: linux (as on ext4 or XFS; default) or"
            + " posix (loses more)");
    workloads.forEach(workload -> settings.putAll(workload.settings()));
    return settings;
  }

  private Map<String, String> systems() {
    Map<String, String> systems = new TreeMap<>();
    for (SystemUnderTest system : extensions.systems()) {
      systems.put(system.name(), system.summary() + " [" + worlds(system) + "]");
    }
    return systems;
  }

  private List<TopicTable> stores() {
    Map<String, String> versions = new LinkedHashMap<>();
    extensions.versionedSystems().forEach(stores -> versions.putAll(stores.summaries()));
    return singleTable(
        "real stores, fetched on first use (--system NAME@VERSION; default: the newest version)",
        versions);
  }

  private static List<TopicTable> faults() {
    return List.of(
        new TopicTable(
            "faults (--faults; all stands for a random one of each family, none for no faults)",
            NamedFaults.typeSummaries()),
        new TopicTable(
            "shapes of partitions between nodes (default: a random one)",
            NamedFaults.shapeSummaries()),
        new TopicTable(
            "targets of other faults, with kill as an example (default: random ones)",
            NamedFaults.targetSummaries()));
  }

  private static Map<String, String> schedules() {
    Map<String, String> schedules = new LinkedHashMap<>();
    // Common schedules go first, since the overview is truncated; a second put keeps the position.
    Stream.of(SchedulePattern.TURNS, SchedulePattern.DENSE, SchedulePattern.KNOWN_SEQUENCES)
        .forEach(common -> schedules.put(common.label(), common.summary()));
    for (SchedulePattern schedule : SchedulePattern.values()) {
      schedules.put(schedule.label(), schedule.summary());
    }
    return schedules;
  }

  private static TopicTable flaws(SystemUnderTest system) {
    return new TopicTable("flaws of " + system.name() + " (--flaw)", new TreeMap<>(system.flaws()));
  }

  private void printFaultsOf(SystemUnderTest store) {
    printTable("additional faults that this store defines (--faults)", store.customFaults());
    printFaultSupport(store);
  }

  private void printFaultSupport(SystemUnderTest system) {
    for (World world : World.values()) {
      Map<String, String> missingCapabilities = new TreeMap<>();
      Map<String, String> injectionMethods = new TreeMap<>();
      // Avoid contacting other machines: show a remote world only if it is the store's only world.
      boolean isShown =
          world.isRemote()
              ? system.worlds().equals(Set.of(world))
              : system.worlds().contains(world) && system.unavailable(world).isEmpty();
      if (isShown) {
        system
            .lacks(world)
            .forEach((capability, why) -> missingCapabilities.put(capability.label(), why));
        system
            .means(world)
            .forEach((capability, method) -> injectionMethods.put(capability.label(), method));
      }
      printTable(
          "faults unavailable for " + system.name() + " in " + world.label(), missingCapabilities);
      printTable(
          "how faults are injected into " + system.name() + " in " + world.label(),
          injectionMethods);
    }
  }

  private static String worlds(SystemUnderTest system) {
    return List.of(World.values()).stream()
        .filter(system.worlds()::contains)
        .map(World::label)
        .collect(Collectors.joining(", "));
  }

  private void printTable(String heading, Map<String, String> entries) {
    if (entries.isEmpty()) {
      return;
    }
    int width = entries.keySet().stream().mapToInt(String::length).max().orElse(0);
    // Do not wrap piped output, so that grep finds whole entries.
    boolean isTerminal = console.live();
    int columns = isTerminal ? console.columns() : Integer.MAX_VALUE;
    console.say(heading);
    entries.forEach((name, summary) -> {
      String prefix = "  " + name + " ".repeat(width - name.length()) + "  ";
      WordWrap.hanging(prefix, summary, columns).forEach(line -> console.say(line.stripTrailing()));
    });
    console.say("");
  }
}
