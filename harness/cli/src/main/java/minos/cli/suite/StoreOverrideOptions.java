package minos.cli.suite;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
import picocli.CommandLine.Mixin;

/** The options that replace the store in a suite's file. */
final class StoreOverrideOptions {
  /** Worlds with real servers come first. */
  private static final List<World> WORLDS_BY_PREFERENCE =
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
          RunOptions.WORLD.help(
              "Where to run all cases (default: as in the file, if the system runs there)."),
          RunOptions.HOSTS,
          RunOptions.NODES.help("Run all cases with this number of nodes instead of the file's."),
          RunOptions.VAR.help("Run all cases with these values of the store's variables."));

  @Mixin private RunOptionsMixin runOptions = new RunOptionsMixin(OPTIONS);

  /**
   * Combines the options.
   *
   * @throws BadArguments if the system does not exist, or its program cannot be read
   */
  StoreOverride toOverride(CaseParser parser) throws BadArguments {
    if (!isSet()) {
      return StoreOverride.NONE;
    }
    RunDescription userOptions = runOptions.values();
    boolean overridesSystem = userOptions.has(RunOptions.SYSTEM);
    BadArguments.unless(
        overridesSystem || !userOptions.has(RunOptions.PROGRAM),
        "--program needs the system that runs it; add --system exec, maelstrom or cs3700");
    HostsOption.validated(userOptions);
    // --hosts implies a world even without --in. Store that world as an explicit --in.
    if (userOptions.world().isPresent()) {
      userOptions = userOptions.with(RunOptions.WORLD, userOptions.world().get());
    }
    if (!overridesSystem) {
      return new StoreOverride(
          toOrderedMap(userOptions),
          Stream.of(World.values()).map(World::label).toList(),
          /* fixedNodeCount= */ Optional.empty(),
          /* variableNames= */ Set.of(),
          /* defaultWorkload= */ Optional.empty());
    }
    SystemUnderTest system =
        parser.system(userOptions.get(RunOptions.SYSTEM), userOptions.get(RunOptions.PROGRAM));
    BadArguments.unless(
        !system.needsProgram() || userOptions.has(RunOptions.PROGRAM),
        "--program is missing; --system %s tests %s".formatted(system.name(), system.summary()));
    Optional<World> unsupportedWorld =
        userOptions.world().filter(world -> !system.worlds().contains(world));
    if (unsupportedWorld.isPresent()) {
      throw new BadArguments(
          "%s does not run in %s; drop --in"
              .formatted(system.name(), unsupportedWorld.get().label()));
    }
    Map<String, String> options = toOrderedMap(userOptions);

    List<String> worlds =
        WORLDS_BY_PREFERENCE.stream().filter(system.worlds()::contains).map(World::label).toList();
    return new StoreOverride(
        options, worlds, fixedNodeCount(system), system.variables().keySet(), system.workload());
  }

  /**
   * The node count, if the store fixes it; with roles, the size of the first role that serves
   * clients.
   */
  private static Optional<String> fixedNodeCount(SystemUnderTest system) {
    if (system.roles().areNamed()) {
      return system.roles().all().stream()
          .filter(NodeRole::servesClients)
          .findFirst()
          .map(role -> String.valueOf(role.nodes().size()));
    }
    return system.hasPeers()
        ? system.definedNodes().stream().mapToObj(String::valueOf).findFirst()
        : Optional.of("1");
  }

  /** Whether any of the options is set. */
  boolean isSet() throws BadArguments {
    return !runOptions.values().toStringMap().isEmpty();
  }

  /** Returns the options in a fixed order, since case names depend on that order. */
  private static Map<String, String> toOrderedMap(RunDescription userOptions) {
    Map<String, String> values = new LinkedHashMap<>();
    OPTIONS.forEach(option ->
        userOptions.findString(option).ifPresent(text -> values.put(option.name(), text)));
    return values;
  }
}
