package minos.store.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Capability;
import minos.cluster.Deployment;
import minos.cluster.StoreChoices;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.store.parse.StoreDescriptionParser;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A run names what it has not tested")
@DisplayNameGeneration(ReplaceUnderscores.class)
class UntestedPartsTest {
  private static final String STORE =
      """
      command: ./server
      client: ./client
      operations: [read, write, cas, delete]
      promises: {faults: [partition, pause]}
      """;

  @Test
  void operations_and_faults_that_it_has_left_out() throws Exception {
    assertEquals(
        List.of(
            "the workload register has not tested delete; --workload also takes key-value",
            "store.yaml:4: the store promises nothing under kill, so that was not tested"),
        lines("register", Set.of(Capability.PAUSE)));
  }

  @Test
  void nothing_if_it_has_had_them() throws Exception {
    assertEquals(List.of(), lines("key-value", Set.of(Capability.KILL)));
  }

  private static List<String> lines(String workload, Set<Capability> needs) throws Exception {
    Deployment deployment = new Deployment("exec", World.PROCESS, 1, List.of(), "");
    Setup setup = new Setup("run", deployment, 1, workload, needs, false, false, Optional.empty());
    return new UntestedParts(
            StoreDescriptionParser.read("store.yaml", STORE, Path.of(""), StoreChoices.NONE), setup)
        .lines();
  }
}
