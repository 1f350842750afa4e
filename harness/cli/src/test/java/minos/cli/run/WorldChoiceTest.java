package minos.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cli.BadArguments;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.time.Time;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The world of a run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WorldChoiceTest {
  private static final Set<World> BOTH = Set.of(World.DOCKER, World.SIM);

  @Test
  void is_containers_where_they_can_be_had() throws Exception {
    assertEquals(World.DOCKER, WorldChoice.of(system(BOTH, Optional.empty()), null).world());
  }

  @Test
  void is_the_simulation_elsewhere_with_the_reason() throws Exception {
    assertEquals(
        new WorldChoice(World.SIM, "no containers: no engine", false),
        WorldChoice.of(system(BOTH, Optional.of("no engine")), null));
  }

  @Test
  void is_processes_for_a_store_that_cannot_be_simulated() throws Exception {
    Set<World> worlds = Set.of(World.DOCKER, World.PROCESS);

    assertEquals(
        new WorldChoice(World.PROCESS, "no containers: no engine", false),
        WorldChoice.of(system(worlds, Optional.of("no engine")), null));
  }

  @Test
  void is_the_simulation_where_it_is_asked_for() throws Exception {
    assertEquals(
        new WorldChoice(World.SIM, "as requested", true),
        WorldChoice.of(system(BOTH, Optional.empty()), World.SIM));
  }

  @Test
  void is_not_called_requested_if_it_is_the_default_of_the_store() throws Exception {
    SystemUnderTest system =
        system(Set.of(World.PROCESS), Optional.empty(), Map.of("in", "process"));

    assertEquals(
        new WorldChoice(World.PROCESS, "processes on this machine", true),
        WorldChoice.of(system, World.PROCESS));
  }

  @Test
  void is_never_another_than_the_one_asked_for() {
    SystemUnderTest system = system(BOTH, Optional.of("no engine"));

    assertThrows(ClusterFailed.class, () -> WorldChoice.of(system, World.DOCKER));
  }

  @Test
  void is_none_where_the_only_one_cannot_be_had() {
    SystemUnderTest system = system(Set.of(World.DOCKER), Optional.of("no engine"));

    ClusterFailed refusal = assertThrows(ClusterFailed.class, () -> WorldChoice.of(system, null));

    assertTrue(String.valueOf(refusal.getMessage()).endsWith("no engine"));
  }

  @Test
  void must_be_one_of_the_systems_own() {
    SystemUnderTest system = system(Set.of(World.DOCKER), Optional.empty());

    assertThrows(BadArguments.class, () -> WorldChoice.of(system, World.SIM));
  }

  private static SystemUnderTest system(Set<World> worlds, Optional<String> dockerObstacle) {
    return system(worlds, dockerObstacle, Map.of());
  }

  private static SystemUnderTest system(
      Set<World> worlds, Optional<String> dockerObstacle, Map<String, String> defaults) {
    return new SystemUnderTest() {
      @Override
      public String name() {
        return "etcd";
      }

      @Override
      public String summary() {
        return "";
      }

      @Override
      public Set<World> worlds() {
        return worlds;
      }

      @Override
      public Optional<String> unavailable(World world) {
        return world == World.DOCKER ? dockerObstacle : Optional.empty();
      }

      @Override
      public Map<String, String> defaultOptions() {
        return defaults;
      }

      @Override
      public Cluster start(Setup setup, Time time) {
        throw new IllegalStateException("not to be started");
      }
    };
  }
}
