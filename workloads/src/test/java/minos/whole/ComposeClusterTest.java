package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.cluster.Cluster;
import minos.cluster.Deployment;
import minos.cluster.Node;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.docker.Images;
import minos.store.ExecSystem;
import minos.time.RealTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The cluster of a compose file")
@DisplayNameGeneration(ReplaceUnderscores.class)
@NeedsEngine
class ComposeClusterTest {
  private static final String COMPOSE =
      """
      services:
        init: {image: IMAGE, command: "true"}
        db:
          image: IMAGE
          user: nobody
          command: [bash, -c, "test -e /tmp/second || { touch /tmp/second; exit 1; }; echo changed >>/etc/db.conf; cat /etc/db.conf /etc/own.conf; exec sleep 600"]
          healthcheck: {test: grep -q changed /etc/db.conf}
          restart: on-failure
          volumes: ["./db.conf:/etc/db.conf"]
          networks: {back: {ipv4_address: 10.213.250.7}}
          depends_on: {init: {condition: service_completed_successfully}}
      networks: {back: {ipam: {config: [{subnet: 10.213.250.0/24}]}}}
      """;
  private static final String STORE =
      """
      compose: compose.yaml
      roles:
        db:
          templates: {/etc/own.conf: "at {ip}"}
      setup:
        - command: grep -q 10.213.250.7 /etc/own.conf
      read: {command: "true"}
      write: {command: "true"}
      """;

  @TempDir private Path folder = Path.of(".");

  @Test
  void starts_as_Compose_would_and_leaves_the_files_of_the_user_alone() throws Exception {
    Files.writeString(folder.resolve("compose.yaml"), COMPOSE.replace("IMAGE", Images.BASE));
    Files.writeString(folder.resolve("db.conf"), "original\n");
    SystemUnderTest store =
        new ExecSystem()
            .bringing(List.of(Files.writeString(folder.resolve("store.yaml"), STORE).toString()));
    Deployment deployment = new Deployment("exec", World.DOCKER, 1, List.of(), "").of(store);

    try (Cluster cluster =
        store.start(
            new SystemUnderTest.Setup("compose-" + ProcessHandle.current().pid(), deployment, 1),
            new RealTime())) {
      cluster.collectLogs(folder.resolve("logs"));

      assertEquals(
          List.of("original", "changed", "at 10.213.250.7"),
          Files.readAllLines(folder.resolve("logs/n1/container.log")));
      assertEquals("10.213.250.7", cluster.description().get("address-n1"));
      assertEquals(Node.State.LOST, cluster.nodes().getLast().state());
      assertEquals(List.of(), cluster.deaths());
    }
    assertEquals("original\n", Files.readString(folder.resolve("db.conf")));
  }
}
