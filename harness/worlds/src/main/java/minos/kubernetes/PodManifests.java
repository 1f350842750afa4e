package minos.kubernetes;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.host.clock.ServerClocks;
import minos.json.JsonTrees;

/** The objects that Minos gives to Kubernetes. Pure. */
final class PodManifests {
  static final String SERVER = "server";
  static final String TOOLS = "tools";

  /** On a volume that both containers have; an ephemeral container has it in its own files. */
  static final String RUN_FOLDER = "/minos/run";

  /** Runs a program of the tools in any image, also one without a C library. */
  private static final List<String> LOADER =
      List.of("/minos/bin/ld.so", "--library-path", "/minos/bin/lib");

  private static final String PREPARE =
      "cp -r %s /minos/bin && cp /usr/bin/setsid /minos/bin && mkdir -m 777 %s && mkfifo -m 666 %2$s/starts && chmod 777 /minos /data/*"
          .formatted(ServerClocks.FOLDER, RUN_FOLDER);

  /**
   * The container of the server outlives it, since Kubernetes would restart it when it sees fit.
   */
  private static final String SUPERVISE =
      """
      echo $$ >%1$s/supervisor
      while :; do read -r _ <%1$s/starts && { %2$s /minos/bin/setsid %2$s /minos/bin/sh %1$s/launch & }; done
      """
          .formatted(RUN_FOLDER, String.join(" ", LOADER));

  /** Ends after the guard, or if none has come in five minutes. */
  private static final String AWAIT_GUARD =
      "for _ in {1..300}; do [ -e %1$s.lock ] && break; sleep 1; done; sleep 1; flock %1$s.lock sleep 1"
          .formatted(RUN_FOLDER);

  private PodManifests() {}

  static Object claim(PodSpec spec) {
    ObjectNode claim = Kubectl.object("v1", "PersistentVolumeClaim");
    claim.putObject("metadata").put("name", spec.node());
    claim
        .putObject("spec")
        .putPOJO("accessModes", List.of("ReadWriteOnce"))
        .putPOJO("resources", Map.of("requests", Map.of("storage", "2Gi")));
    return claim;
  }

  /**
   * @param hasClaim whether its data is on the volume of {@link #claim}
   */
  static Object pod(PodSpec spec, String toolsImage, boolean hasClaim) {
    Map<String, Object> shared = Map.of("name", "minos", "mountPath", "/minos");
    ObjectNode server =
        container(
            SERVER,
            spec.image(),
            Stream.concat(LOADER.stream(), Stream.of("/minos/bin/sh", "-c", SUPERVISE)).toList());
    ArrayNode mounts = server.putArray("volumeMounts").addPOJO(shared);
    spec.data()
        .forEach(folder ->
            mounts
                .addObject()
                .put("name", "data")
                .put("mountPath", folder)
                .put("subPath", String.valueOf(spec.data().indexOf(folder))));
    server.put("workingDir", spec.workingFolder());
    List<String> ids = spec.user().isEmpty() ? List.of() : List.of(spec.user().split(":", 2));
    for (int at = 0; at < ids.size(); at++) {
      server
          .withObject("securityContext")
          .put(at == 0 ? "runAsUser" : "runAsGroup", Long.parseLong(ids.get(at)));
    }
    String folders =
        IntStream.rangeClosed(0, spec.data().size())
            .mapToObj(at -> "/data/" + at)
            .collect(Collectors.joining(" "));
    ObjectNode prepare =
        container(
                "prepare",
                toolsImage,
                List.of("sh", "-c", "mkdir -p " + folders + " && " + PREPARE))
            .putPOJO("volumeMounts", List.of(shared, Map.of("name", "data", "mountPath", "/data")));
    ObjectNode pod =
        JsonTrees.object()
            .put("restartPolicy", "Never")
            .put("shareProcessNamespace", true)
            .put("terminationGracePeriodSeconds", 1)
            .put("serviceAccountName", OwnNamespace.ACCOUNT)
            .put("automountServiceAccountToken", false)
            .put("enableServiceLinks", false)
            .putPOJO("initContainers", List.of(prepare))
            .putPOJO(
                "containers",
                List.of(server, tools(TOOLS, toolsImage).putPOJO("volumeMounts", List.of(shared))))
            .putPOJO(
                "volumes",
                List.of(
                    Map.of("name", "minos", "emptyDir", Map.of()),
                    hasClaim
                        ? Map.of(
                            "name",
                            "data",
                            "persistentVolumeClaim",
                            Map.of("claimName", spec.node()))
                        : Map.of("name", "data", "emptyDir", Map.of())));
    return Kubectl.object("v1", "Pod")
        .putPOJO("metadata", Map.of("name", spec.node()))
        .set("spec", pod);
  }

  /** SYS_PTRACE lets it see the files and sockets of a server with another user. */
  static ObjectNode tools(String name, String image) {
    return container(name, image, List.of("bash", "-c", AWAIT_GUARD))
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

  /** Doubles dollar signs, which Kubernetes takes for its variables. */
  private static ObjectNode container(String name, String image, List<String> command) {
    return JsonTrees.object()
        .put("name", name)
        .put("image", image)
        .put("imagePullPolicy", "IfNotPresent")
        .putPOJO("command", command.stream().map(word -> word.replace("$", "$$")).toList());
  }
}
