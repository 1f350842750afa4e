package minos.cli.suite;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.options.HostsOption;
import minos.cli.options.RunOptionsMixin;
import minos.cluster.NodeRole;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.run.RunDescription;
import minos.run.RunOption;
import minos.run.RunOptions;
import minos.suite.StoreOverride;
import minos.suite.SuiteCase;
import picocli.CommandLine.Mixin;

/** The options that replace the store in a suite's file. */
final class StoreOverrideOptions {
  /** Worlds with real servers come first. */
  private static final List<World> PREFERRED =
      Stream.of(World.values()).sorted(Comparator.comparing(World::hasVirtualTime)).toList();

  private static final List<RunOption<?>> OPTIONS =
      List.of(
          RunOptions.SYSTEM.help(
              "Test this system instead of the file's. Skips cases that the system does not"
                  + " support, and cases that plant a bug."),
          RunOptions.PROGRAM.help(
              "Program of that system, as in minos run; a store description implies --system"
                  + " exec."),
          RunOptions.IMAGE,
          RunOptions.WORKLOAD.help("Run all cases with this workload instead of the file's."),
          RunOptions.IN.help(
              "Where to run all cases (default: as in the file, if the system runs there)."),
          RunOptions.HOSTS,
          RunOptions.NODES.help("Run all cases with this number of nodes instead of the file's."),
          RunOptions.VAR.help("Run all cases with these values of the store's variables."));

  @Mixin private RunOptionsMixin typed = new RunOptionsMixin(OPTIONS);

  /**
   * Combines the options.
   *
   * @throws BadArguments if the system does not exist, or its program cannot be read
   */
  StoreOverride override(CaseParser cases) throws BadArguments {
    if (!isSet()) {
      return StoreOverride.NONE;
    }
    RunDescription given = typed.values();
    boolean isOtherSystem = given.has(RunOptions.SYSTEM);
    BadArguments.unless(
        isOtherSystem || !given.has(RunOptions.PROGRAM),
        "--program needs the system that runs it; add --system exec, maelstrom or cs3700");
    HostsOption.all(given);
    given = given.world().isPresent() ? given.with(RunOptions.IN, given.world().get()) : given;
    if (!isOtherSystem) {
      return new StoreOverride(
          inOrder(given), Stream.of(World.values()).map(World::label).toList(), Optional.empty());
    }
    SystemUnderTest tested =
        cases.system(given.get(RunOptions.SYSTEM), given.get(RunOptions.PROGRAM));
    BadArguments.unless(
        !tested.needsProgram() || given.has(RunOptions.PROGRAM),
        "--program is missing; system %s runs %s".formatted(tested.name(), tested.summary()));
    Optional<World> foreign = given.world().filter(world -> !tested.worlds().contains(world));
    if (foreign.isPresent()) {
      throw new BadArguments(
          "%s does not run in %s; drop --in".formatted(tested.name(), foreign.get().label()));
    }
    Map<String, String> options = inOrder(given);
    tested.workload().ifPresent(usual -> options.putIfAbsent(SuiteCase.WORKLOAD, usual));
    List<String> worlds =
        PREFERRED.stream().filter(tested.worlds()::contains).map(World::label).toList();
    return new StoreOverride(options, worlds, ownNodes(tested));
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
    return !typed.values().texts().isEmpty();
  }

  /** The names of cases depend on the order of their options. */
  private static Map<String, String> inOrder(RunDescription given) {
    Map<String, String> texts = new LinkedHashMap<>();
    OPTIONS.forEach(option -> given.text(option).ifPresent(text -> texts.put(option.name(), text)));
    return texts;
  }
}
