package minos.gallery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import minos.gallery.fetch.StoreCache;
import minos.gallery.fetch.StorePackages;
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
}
