package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.Set;
import minos.check.anomaly.Isolation;
import minos.cli.options.ResolvedRun;
import minos.cluster.Cluster;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.run.RunDescription;
import minos.time.Time;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The isolation level that a run is checked for")
@DisplayNameGeneration(ReplaceUnderscores.class)
class PromisedIsolationTest {
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({"read-committed, read-committed", ", strict-serializable"})
  void is_that_which_the_store_promises(String promised, String checked) throws Exception {
    SystemUnderTest database = new Database(Optional.ofNullable(promised));
    ResolvedRun run =
        new ResolvedRun(
            RunDescription.EMPTY, database, TestCommandLine.REGISTERS, 5, Optional.empty());

    Isolation isolation = run.toTest(World.SIM, 1).clients().isolation();

    assertEquals(checked, isolation.name());
  }

  private record Database(Optional<String> isolation) implements SystemUnderTest {
    @Override
    public String name() {
      return "database";
    }

    @Override
    public String summary() {
      return "never started";
    }

    @Override
    public Set<World> worlds() {
      return Set.of(World.SIM);
    }

    @Override
    public Cluster start(Setup setup, Time time) {
      throw new IllegalStateException("nothing is run here");
    }
  }
}
