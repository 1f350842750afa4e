package minos.cli.run;

import java.util.List;
import java.util.Optional;
import minos.cli.BadArguments;
import minos.cli.MissingLibraryMessage;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import org.jspecify.annotations.Nullable;

/**
 * Where the nodes run (containers, simulation or processes), and why.
 *
 * @param reason the reason in a few words
 * @param isUserChoice whether the user chose the world
 */
record WorldChoice(World world, String reason, boolean isUserChoice) {
  /**
   * Chooses the requested world. If none was requested, prefers containers, then the simulation,
   * then processes.
   *
   * @param requested the world that the user chose, or null
   * @throws ClusterFailed if the world is unavailable, for example without Docker
   */
  static WorldChoice of(SystemUnderTest system, @Nullable World requested)
      throws BadArguments, ClusterFailed {
    if (requested != null) {
      if (!system.worlds().contains(requested)) {
        throw new BadArguments(
            system.name() + " does not run in " + requested.label() + "; drop --in");
      }
      Optional<String> obstacle = whyUnavailable(system, requested);
      if (obstacle.isPresent()) {
        throw new ClusterFailed(
            "cannot run in "
                + requested.label()
                + ": "
                + obstacle.get()
                + simulationHint(system, requested));
      }
      // The request may come from the system's default for --in, not from the command line: a
      // store with a version, such as jgroups-raft@1.0.10, defaults to processes.
      boolean isSystemDefault = requested.label().equals(system.defaultOptions().get("in"));
      return new WorldChoice(
          requested,
          isSystemDefault ? requested.summary() : "as requested",
          /* isUserChoice= */ true);
    }
    if (system.worlds().size() == 1 && system.worlds().stream().allMatch(World::isRemote)) {
      return of(system, system.worlds().iterator().next());
    }
    List<World> localWorldsByPreference =
        system.worlds().stream().filter(it -> !it.isRemote()).sorted().toList();
    Optional<String> obstacle = Optional.empty();
    for (World world : localWorldsByPreference) {
      if (!world.runsImages()) {
        return new WorldChoice(
            world,
            obstacle.map("no containers: "::concat).orElse(world.summary()),
            /* isUserChoice= */ false);
      }
      obstacle = whyUnavailable(system, world);
      if (obstacle.isEmpty()) {
        return new WorldChoice(world, world.summary(), /* isUserChoice= */ false);
      }
    }
    throw new ClusterFailed(
        "cannot run in docker: " + obstacle.orElse(system.name() + " runs nowhere"));
  }

  /** Chooses the simulation because containers are not available. */
  static WorldChoice fallBackToSim(String obstacle) {
    return new WorldChoice(World.SIM, "no containers: " + obstacle, /* isUserChoice= */ false);
  }

  /** Whether the run may fall back to the simulation if its containers fail to start. */
  boolean mayFallBack(SystemUnderTest system) {
    return !isUserChoice && world.runsImages() && system.worlds().contains(World.SIM);
  }

  private static Optional<String> whyUnavailable(SystemUnderTest system, World world) {
    try {
      return system.unavailable(world);
    } catch (NoClassDefFoundError e) {
      return Optional.of(MissingLibraryMessage.explain(e).orElseThrow(() -> e));
    }
  }

  private static String simulationHint(SystemUnderTest system, World requested) {
    return requested.runsImages() && system.worlds().contains(World.SIM)
        ? " (or use --in sim)"
        : "";
  }
}
