package minos.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.store.client.RunKeys;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import minos.time.RealTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@DisplayName("A store that is no special program")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Execution(ExecutionMode.CONCURRENT)
class DescribedStoreSystemTest {
  private static final Path PROGRAMS = Path.of("..", "..", "docs", "programs");

  private static final String READS_AND_WRITES =
      "read: {command: cat value}\nwrite: {command: touch value}\n";

  @TempDir private Path folder = Path.of(".");

  /** Alone, since it looks at all child processes. */
  @Test
  @Tag("docker")
  @ResourceLock(Resources.GLOBAL)
  void that_does_not_start_in_containers_leaves_nothing_of_its_clients() throws Exception {
    String file = file("build: .\nclient: python3 client.py\noperations: [read, write]\n");
    Path unused = Files.writeString(folder.resolve("Dockerfile"), "FROM scratch\nCOPY none /\n");
    StoreDescription store = StoreDescriptionParser.read(Path.of(file));
    Deployment deployment = new Deployment("exec", World.DOCKER, 1, List.of(), "");
    SystemUnderTest.Setup setup = new SystemUnderTest.Setup("t", deployment, 1);
    Set<ProcessHandle> before = ProcessHandle.current().children().collect(Collectors.toSet());

    assertThrows(
        ClusterFailed.class,
        () ->
            DescribedClusterStarter.start(
                store, true, new RunKeys(store), setup, new RealTime(), servers -> {}));

    assertEquals(
        List.of(),
        ProcessHandle.current()
            .children()
            .filter(child ->
                !before.contains(child)
                    && child.info().commandLine().orElse("").contains("minos-watch"))
            .toList());
  }

  @Test
  void whose_servers_have_no_peers_is_not_to_be_partitioned() throws Exception {
    SystemUnderTest system = bringing(file("command: ./store\n" + READS_AND_WRITES));

    String why = system.lacks(World.PROCESS).getOrDefault(Capability.PARTITION, "");

    assertTrue(why.endsWith("has no {PORT.link}, and its servers do not know one another"));
    assertEquals(Optional.of("kill,pause"), system.faults());
  }

  @Test
  void serves_the_workloads_whose_operations_are_described() throws Exception {
    SystemUnderTest system = bringing(file("command: ./store\n" + READS_AND_WRITES));

    assertEquals(Optional.empty(), system.refuses("read-write"));
    assertTrue(system.refuses("register").orElse("").startsWith("read-write, because "));
    assertEquals(Optional.of("read-write"), system.workload());
  }

  @Test
  void leaves_open_who_leads_where_its_file_does_not_say() throws Exception {
    SystemUnderTest system = bringing(file("command: ./store\n" + READS_AND_WRITES));

    assertFalse(system.tellsWhoLeads());
    assertTrue(bringing(PROGRAMS.resolve("etcd.yaml").toString()).tellsWhoLeads());
  }

  @Test
  void lets_the_run_choose_the_nodes_of_all_its_clients() throws Exception {
    String server = "command: ./store {others}\nports: [peer]\nmember: '{address}:{peer}'\n";

    assertTrue(bringing(file(server + READS_AND_WRITES)).clientsSwitchNodes());
    assertTrue(
        bringing(file(server + "client: ./client\noperations: [read, write]\n"))
            .clientsSwitchNodes());
  }

  private static SystemUnderTest bringing(String file) {
    return new ExecSystem().bringing(List.of(file));
  }

  private String file(String content) throws Exception {
    return Files.writeString(folder.resolve("store.yaml"), content).toString();
  }
}
