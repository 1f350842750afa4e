package minos.whole;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.docker.image.ToolsImage;
import minos.local.LocalProgram;

/**
 * A real Kubernetes of one node, which only the programs that it runs can reach; see {@code
 * cluster.sh}.
 */
record TestKubernetes(Path folder, Process process) implements AutoCloseable {
  /** Names a conda environment with its programs. */
  static final String VARIABLE = "MINOS_TEST_KUBERNETES";

  static final String STORE_IMAGE = "minos-test-store";

  static TestKubernetes start(Path folder) throws IOException, ClusterFailed {
    try (Engine engine = Engine.connect()) {
      ToolsImage.buildIfNeeded(engine, line -> {});
    }
    // Kubernetes always pulls the tag "latest", unless it is told not to.
    TestMachines.run(
        "docker",
        "build",
        "-q",
        "-t",
        STORE_IMAGE,
        "-t",
        STORE_IMAGE + ":kept",
        "src/test/programs/bare");
    Path pause = Files.createDirectory(folder.resolve("pause"));
    Files.writeString(
        pause.resolve("Dockerfile"),
        "FROM minos-tools\nCMD [\"sh\", \"-c\", \"trap exit TERM; sleep infinity & wait\"]\n");
    TestMachines.run("docker", "build", "-q", "-t", "minos-test-pause", pause.toString());
    Process process =
        LocalProgram.of(
                "bash",
                Path.of("src/test/programs/kubernetes/cluster.sh").toAbsolutePath().toString(),
                System.getenv(VARIABLE),
                folder.toString(),
                "minos-test-pause",
                STORE_IMAGE)
            .start();
    TestKubernetes cluster = new TestKubernetes(folder, process);
    List<String> said = new ArrayList<>();
    assertTrue(
        process
            .inputReader(StandardCharsets.UTF_8)
            .lines()
            .anyMatch(line -> said.add(line) && line.equals("ready")),
        said::toString);
    return cluster;
  }

  /** The words before a command that is to reach it. */
  List<String> entrance() {
    return List.of(folder.resolve("enter").toString());
  }

  String kubectl(String... words) {
    return TestMachines.run(
        Stream.of(entrance(), List.of("kubectl"), List.of(words))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  /** Gives it an image of the Docker engine. */
  void load(String image) {
    TestMachines.run(
        "sh",
        "-c",
        "docker save \"$0\" | ctr --address \"$1\" -n k8s.io images import -",
        image,
        folder.resolve("containerd.sock").toString());
  }

  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    process.onExit().join();
  }
}
