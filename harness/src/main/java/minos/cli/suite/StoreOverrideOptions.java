package minos.cli.suite;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.options.CompletionCandidates;
import minos.cli.options.HostsOption;
import minos.cluster.NodeRole;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.results.RunOptionDefaults;
import minos.suite.StoreOverride;
import minos.suite.SuiteCase;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that replace the store in a suite's file. */
final class StoreOverrideOptions {
  /** Worlds with real servers come first. */
  private static final List<World> PREFERRED =
      Stream.of(World.values()).sorted(Comparator.comparing(World::hasVirtualTime)).toList();

  @Option(
      names = "--system",
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Systems.class,
      description =
          "Test this system instead of the file's. Skips cases that the system does not support,"
              + " and cases that plant a bug.")
  private @Nullable String system;

  @Option(
      names = "--program",
      paramLabel = "COMMAND",
      description =
          "Program of that system, as in minos run; with --system exec, the file that describes the"
              + " store.")
  private @Nullable String program;

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "Container image to use instead of the system's own.")
  private @Nullable String image;

  @Option(
      names = "--workload",
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Workloads.class,
      description = "Run all cases with this workload instead of the file's.")
  private @Nullable String workload;

  @Option(
      names = "--in",
      paramLabel = "WORLD",
      description = "Where to run all cases (default: as in the file, if the system runs there).")
  private @Nullable World world;

  @Mixin private HostsOption hosts = new HostsOption();

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Run all cases with this number of nodes instead of the file's.")
  private @Nullable String nodes;

  @Option(
      names = "--var",
      paramLabel = "NAME=VALUE",
      description =
          "Run all cases with these values of the store's variables, separated by commas.")
  private @Nullable String variables;

  /**
   * Combines the options.
   *
   * @throws BadArguments if the system does not exist, or its program cannot be read
   */
  StoreOverride override(CaseParser cases) throws BadArguments {
    Map<String, String> given = given();
    if (given.isEmpty()) {
      return StoreOverride.NONE;
    }
    if (system == null && program != null) {
      throw new BadArguments(
          "--program needs the system that runs it; add --system exec, maelstrom or cs3700");
    }
    SystemUnderTest tested =
        cases.system(
            given.getOrDefault(SuiteCase.SYSTEM, RunOptionDefaults.SYSTEM),
            program == null ? "" : program);
    if (tested.needsProgram() && program == null) {
      throw new BadArguments(
          "--program is missing; system %s runs %s".formatted(tested.name(), tested.summary()));
    }
    if (system != null) {
      tested.workload().ifPresent(usual -> given.putIfAbsent(SuiteCase.WORKLOAD, usual));
    }
    if (system != null && world != null && !tested.worlds().contains(world)) {
      throw new BadArguments(
          "%s does not run in %s; drop --in".formatted(tested.name(), world.label()));
    }
    List<String> worlds =
        (system == null ? Stream.of(World.values()) : PREFERRED.stream())
            .filter(each -> system == null || tested.worlds().contains(each))
            .map(World::label)
            .toList();
    return new StoreOverride(given, worlds, system == null ? Optional.empty() : ownNodes(tested));
  }

  private static Optional<String> ownNodes(SystemUnderTest tested) {
    if (tested.roles().areNamed()) {
      return tested.roles().all().stream()
          .filter(NodeRole::servesClients)
          .findFirst()
          .map(role -> String.valueOf(role.nodes().size()));
    }
    return tested.hasPeers()
        ? tested.definedNodes().stream().mapToObj(String::valueOf).findFirst()
        : Optional.of("1");
  }

  /** Whether any of the options is set. */
  boolean isSet() throws BadArguments {
    return !given().isEmpty();
  }

  private Map<String, String> given() throws BadArguments {
    Map<String, String> given = new LinkedHashMap<>();
    put(given, SuiteCase.SYSTEM, system);
    put(given, SuiteCase.PROGRAM, program);
    put(given, "image", image);
    put(given, SuiteCase.WORKLOAD, workload);
    World chosen = hosts.world(world);
    put(given, SuiteCase.WORLD, chosen == null ? null : chosen.label());
    put(given, "hosts", hosts.isSet() ? String.join(",", hosts.all()) : null);
    put(given, "nodes", nodes);
    put(given, "var", variables);
    return given;
  }

  private static void put(Map<String, String> given, String option, @Nullable Object value) {
    if (value != null) {
      given.put(option, value.toString());
    }
  }
}
