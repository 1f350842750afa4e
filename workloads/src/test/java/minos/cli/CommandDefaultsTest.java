package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.systems.RaftKv;
import minos.time.Time;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A system's default for an option that only the command run has")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class CommandDefaultsTest {
  @TempDir private Path results = Path.of(".");

  @Test
  void applies_unless_the_user_chooses_another_value() {
    assertTrue(firstLine("--seed=1").endsWith("seed 1 to 2"));
    assertTrue(firstLine("--seed=1", "--runs=3").endsWith("seed 1 to 3"));
  }

  private String firstLine(String... options) {
    List<String> words = new ArrayList<>(List.of("run", "--system=twice", "--results=" + results));
    words.addAll(List.of(options));
    EmbeddedCommandLine.Result result =
        EmbeddedCommandLine.execute(words, InstalledExtensions.withOnlySystem(new RunTwice()));
    assertEquals(ExitCode.VALID, result.exitCode(), result::text);
    return result.text().lines().findFirst().orElseThrow();
  }

  private static final class RunTwice implements SystemUnderTest {
    @Override
    public Map<String, String> defaultOptions() {
      return Map.of("runs", "2", "time", "1s", "faults", "none");
    }

    @Override
    public String name() {
      return "twice";
    }

    @Override
    public String summary() {
      return "the reference store";
    }

    @Override
    public Set<World> worlds() {
      return Set.of(World.SIM);
    }

    @Override
    public Cluster start(Setup setup, Time time) throws ClusterFailed {
      return new RaftKv().start(setup, time);
    }
  }
}
