package minos.kubernetes;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.host.clock.ServerClocks;
import minos.json.JsonTrees;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds the Kubernetes manifests of pods and volume claims. Pure. */
final class PodManifests {
  static final String SERVER_CONTAINER = "server";
  static final String TOOLS_CONTAINER = "tools";

  /**
   * The run's folder, on a volume shared by the server and tools containers. A tools container that
   * Minos adds to an existing pod has it on its own file system instead.
   */
  static final String RUN_FOLDER = "/minos/run";

  /** A command prefix that lets the tools run in any image, even an image without a C library. */
  private static final List<String> LOADER =
      List.of("/minos/bin/ld.so", "--library-path", "/minos/bin/lib");

  /**
   * Runs in the init container: copies the tools to the shared volume, and creates the run's
   * folder.
   */
  private static final String PREPARE_SCRIPT =
      "cp -r %s /minos/bin && cp /usr/bin/setsid /minos/bin && mkdir -m 777 %s && mkfifo -m 666 %2$s/starts && chmod 777 /minos /data/*"
          .formatted(ServerClocks.TOOLS_FOLDER, RUN_FOLDER);

  /**
   * Keeps the container alive when the server exits; otherwise Kubernetes would decide when the
   * server restarts. Launches the server once for each line written to the FIFO {@code starts}.
   */
  private static final String SUPERVISOR_SCRIPT =
      """
      echo $$ >%1$s/supervisor
      while :; do read -r _ <%1$s/starts && { %2$s /minos/bin/setsid %2$s /minos/bin/sh %1$s/launch & }; done
      """
          .formatted(RUN_FOLDER, String.join(" ", LOADER));

  /**
   * Waits for the exit of the watchdog, which heals the pod's faults if Minos dies, and holds a
   * lock file while it runs. Gives up if no watchdog starts within five minutes.
   */
  private static final String AWAIT_WATCHDOG_SCRIPT =
      "for _ in {1..300}; do [ -e %1$s.lock ] && break; sleep 1; done; sleep 1; flock %1$s.lock sleep 1"
          .formatted(RUN_FOLDER);

  private PodManifests() {}

  static Object volumeClaim(PodSpec spec) {
    ObjectNode claim = Kubectl.newManifest("v1", "PersistentVolumeClaim");
    claim.putObject("metadata").put("name", spec.node());
    claim
        .putObject("spec")
        .putPOJO("accessModes", List.of("ReadWriteOnce"))
        .putPOJO("resources", Map.of("requests", Map.of("storage", "2Gi")));
    return claim;
  }

  /**
   * Builds the manifest of a server's pod.
   *
   * @param hasClaim whether its data is on the volume of {@link #volumeClaim}
   */
  static Object pod(PodSpec spec, String toolsImage, boolean hasClaim) {
    Map<String, Object> sharedMount = Map.of("name", "minos", "mountPath", "/minos");
    ObjectNode server =
        container(
            SERVER_CONTAINER,
            spec.image(),
            Stream.concat(LOADER.stream(), Stream.of("/minos/bin/sh", "-c", SUPERVISOR_SCRIPT))
                .toList());
    ArrayNode mounts = server.putArray("volumeMounts").addPOJO(sharedMount);
    spec.dataFolders()
        .forEach(folder ->
            mounts
                .addObject()
                .put("name", "data")
                .put("mountPath", folder)
                .put("subPath", String.valueOf(spec.dataFolders().indexOf(folder))));
    server.put("workingDir", spec.workingFolder());
    List<String> uidAndGid = spec.user().isEmpty() ? List.of() : List.of(spec.user().split(":", 2));
    List<String> idFields = List.of("runAsUser", "runAsGroup");
    for (int i = 0; i < uidAndGid.size(); i++) {
      server.withObject("securityContext").put(idFields.get(i), Long.parseLong(uidAndGid.get(i)));
    }
    // Data folder i of the server is the subfolder i of the data volume. One extra subfolder
    // keeps mkdir from failing if there are no data folders.
    String folders =
        IntStream.rangeClosed(0, spec.dataFolders().size())
            .mapToObj(i -> "/data/" + i)
            .collect(Collectors.joining(" "));
    ObjectNode initContainer =
        container(
                "prepare",
                toolsImage,
                List.of("sh", "-c", "mkdir -p " + folders + " && " + PREPARE_SCRIPT))
            .putPOJO(
                "volumeMounts", List.of(sharedMount, Map.of("name", "data", "mountPath", "/data")));
    Map<String, Object> dataVolume =
        hasClaim
            ? Map.of("name", "data", "persistentVolumeClaim", Map.of("claimName", spec.node()))
            : Map.of("name", "data", "emptyDir", Map.of());
    ObjectNode podSpec =
        JsonTrees.newObject()
            .put("restartPolicy", "Never")
            .put("shareProcessNamespace", true)
            .put("terminationGracePeriodSeconds", 1)
            .put("serviceAccountName", TemporaryNamespace.SERVICE_ACCOUNT)
            .put("automountServiceAccountToken", false)
            .put("enableServiceLinks", false)
            .putPOJO("initContainers", List.of(initContainer))
            .putPOJO(
                "containers",
                List.of(
                    server,
                    toolsContainer(TOOLS_CONTAINER, toolsImage)
                        .putPOJO("volumeMounts", List.of(sharedMount))))
            .putPOJO("volumes", List.of(Map.of("name", "minos", "emptyDir", Map.of()), dataVolume));
    return Kubectl.newManifest("v1", "Pod")
        .putPOJO("metadata", Map.of("name", spec.node()))
        .set("spec", podSpec);
  }

  /**
   * The tools container. SYS_PTRACE lets it see the files and sockets of a server that runs as
   * another user.
   */
  static ObjectNode toolsContainer(String name, String image) {
    return container(name, image, List.of("bash", "-c", AWAIT_WATCHDOG_SCRIPT))
        .putPOJO(
            "securityContext",
            Map.of(
                "runAsUser",
                0,
                "runAsNonRoot",
                false,
                "capabilities",
                Map.of("add", List.of("NET_ADMIN", "NET_RAW", "SYS_PTRACE"))));
  }

  /** Builds a container. Doubles the command's dollar signs, or Kubernetes would expand them. */
  private static ObjectNode container(String name, String image, List<String> command) {
    return JsonTrees.newObject()
        .put("name", name)
        .put("image", image)
        .put("imagePullPolicy", "IfNotPresent")
        .putPOJO("command", command.stream().map(word -> word.replace("$", "$$")).toList());
  }
}
