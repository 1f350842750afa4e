package minos.gallery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.gallery.fetch.StoreCache;
import minos.gallery.fetch.StorePackages;
import minos.time.VirtualTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A store of the gallery")
@DisplayNameGeneration(ReplaceUnderscores.class)
class GallerySystemTest {
  @TempDir private Path folder;

  @Test
  void can_do_what_its_description_says() throws Exception {
    Files.writeString(
        folder.resolve("kv.yaml"),
        """
        command: kv {client}
        ports: [client]
        member: "{address}:{client}"
        ready: {command: "kv create {members}"}
        client: kv-client {client}
        operations: [read, write]
        events: {line: 'term (?<term>\\d+)'}
        """);
    GalleryVersion version =
        new GalleryVersion(
            "1.0",
            "kv.yaml",
            Map.of(),
            new StorePackages(List.of(), "", "1.0", List.of(), List.of(), List.of("kv=1.0")));
    GallerySystem system =
        new GallerySystem(
            new GalleryStore(
                "kv", folder, "linearizability", 1, false, List.of(version), List.of()),
            version,
            new StoreCache(folder, ""));

    assertEquals("kv@1.0", system.name());
    assertTrue(system.hasPeers());
    assertTrue(system.pipelinesRequests());
    assertTrue(system.logFormat().isPresent());
  }

  @Test
  void knows_how_many_nodes_it_needs() throws Exception {
    GalleryStore nats = GalleryFileParser.read(Path.of("stores", "nats"));

    assertEquals(
        3,
        new GallerySystem(nats, nats.versions().getLast(), new StoreCache(folder, "")).minNodes());
  }

  @Test
  void is_compiled_against_Minos_and_simulated_if_its_description_is_a_Java_source()
      throws Exception {
    Path files = Files.createDirectory(folder.resolve("files"));
    Files.writeString(
        files.resolve("Kv.java"),
        """
        import minos.sim.*;
        public class Kv implements SimSystem<SimProgram> {
          public SimProgram boot(SimProgramEnvironment host) {
            host.log("sees JUnit: " + (Kv.class.getResource("/org/junit/jupiter/api/Test.class") != null));
            return (from, message) -> {};
          }
        }
        """);
    GalleryVersion version =
        new GalleryVersion(
            "1.0",
            "Kv.java",
            Map.of(),
            new StorePackages(List.of(), "", "1.0", List.of(), List.of(), List.of()));
    SystemUnderTest system =
        new SimulatedGallerySystem(
            new GalleryStore("kv", files, "linearizability", 1, false, List.of(version), List.of()),
            version,
            new StoreCache(folder.resolve("cache"), ""));

    try (Cluster cluster =
        system.start(
            new SystemUnderTest.Setup(
                "test", new Deployment("kv@1.0", World.SIM, 1, List.of(), ""), 1),
            new VirtualTime())) {
      assertTrue(cluster.nodes().getFirst().lastWords().endsWith("sees JUnit: false"));
    }
  }
}
