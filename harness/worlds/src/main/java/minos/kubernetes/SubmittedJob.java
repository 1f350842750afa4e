package minos.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.host.remote.ProgramDialogue;
import minos.json.JsonTrees;
import minos.local.CommandResult;
import minos.local.FileArchives;
import minos.local.Folders;
import minos.time.Polling;
import minos.time.RealTime;
import minos.time.Time;

/**
 * Runs the Indexed Job of a suite in a namespace of its own. Each pod gets the files of the suite
 * when it has started, and waits at its end until its results are fetched, so that the cluster
 * needs no shared volume.
 */
public final class SubmittedJob {
  /** Names the image of Minos, for clusters that pull from a registry. */
  public static final String IMAGE_VARIABLE = "MINOS_IMAGE";

  static final String CONTAINER = "minos";

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(10);

  /** How long the job may have no running pod. */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

  private static final String END_MARKER = "minos: this shard has ended";

  /** The script of a shard; its arguments are the working folder and the command. */
  private static final String SHARD_SCRIPT =
      """
      await() { for second in $(seq 600); do [ -e /tmp/$1 ] && return; sleep 1; done; exit 255; }
      await sent; mkdir -p "$0" && cd "$0" && "$@"; code=$?
      echo; echo '%s'; await fetched; exit $code
      """
          .formatted(END_MARKER);

  private final Kubectl kubectl;
  private final Path localFolder;
  private final Consumer<String> lines;

  /** The thread that serves each pod, by pod UID. */
  private final Map<String, Thread> podThreads = new HashMap<>();

  private final Set<Path> resultFolders = new ConcurrentSkipListSet<>();

  /**
   * A job to submit.
   *
   * @param manifest the job in YAML, with a container {@code minos} that writes below {@code
   *     /results}
   * @param files local files, which the pods get at the same paths
   * @param runsClusters whether the pods need the permissions for {@code --in kubernetes}
   */
  public record Request(String manifest, List<Path> files, boolean runsClusters) {}

  private SubmittedJob(Kubectl kubectl, Path localFolder, Consumer<String> lines) {
    this.kubectl = kubectl;
    this.localFolder = localFolder;
    this.lines = lines;
  }

  /**
   * Runs the job to its end, and removes it.
   *
   * @param localFolder an empty folder
   * @param lines receives the output of the pods, on any thread
   * @return the results of each shard that has any, in that folder
   */
  public static List<Path> run(Request request, Path localFolder, Consumer<String> lines)
      throws ClusterFailed {
    Kubectl cluster = Kubectl.current();
    try {
      KubernetesRights.job(request.runsClusters).require(cluster);
      OwnNamespace.removeLeftovers().forEach(lines);
      FileArchives.pack(
          Path.of("/"),
          request.files.stream()
              .map(file -> file.toAbsolutePath().normalize().toString().substring(1))
              .toList(),
          localFolder.resolve("files.tar"));
      try (OwnNamespace namespace = OwnNamespace.create(cluster)) {
        Thread onExit = new Thread(namespace::close);
        Runtime.getRuntime().addShutdownHook(onExit);
        namespace.kubectl().create(objects(request, namespace));
        lines.accept("submitted to the namespace " + namespace.kubectl().namespace());
        List<Path> shards = new SubmittedJob(namespace.kubectl(), localFolder, lines).follow();
        Runtime.getRuntime().removeShutdownHook(onExit);
        return shards;
      }
    } catch (FaultNotInjected | IOException e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  private static List<Object> objects(Request request, OwnNamespace namespace)
      throws FaultNotInjected, IOException {
    JsonNode job =
        JsonTrees.parse(
            namespace
                .kubectl()
                .run(
                    request.manifest,
                    "create",
                    "--dry-run=client",
                    "--validate=false",
                    "--output=json",
                    "--filename=-"));
    ObjectNode pod =
        ((ObjectNode) job.at("/spec/template/spec"))
            .put("serviceAccountName", OwnNamespace.ACCOUNT)
            .putPOJO("volumes", List.of(Map.of("name", "results", "emptyDir", Map.of())));
    ObjectNode container =
        ((ObjectNode) pod.at("/containers/0"))
            .put("image", System.getenv().getOrDefault(IMAGE_VARIABLE, "minos"))
            .put("imagePullPolicy", "IfNotPresent");
    container.set("args", container.get("command"));
    container.putPOJO(
        "command",
        Stream.of("sh", "-c", SHARD_SCRIPT, Path.of("").toAbsolutePath().toString())
            .map(word -> word.replace("$", "$$"))
            .toList());
    container.putPOJO("securityContext", Map.of("runAsUser", 0));
    String reference = namespace.reference();
    container
        .withArray("env")
        .addPOJO(Map.of("name", OwnNamespace.PARENT_VARIABLE, "value", reference))
        .addPOJO(Map.of("name", Pods.TOOLS_VARIABLE, "value", Pods.toolsImage()));
    if (!request.runsClusters) {
      return List.of(job);
    }
    String name = namespace.kubectl().namespace();
    String group = "rbac.authorization.k8s.io";
    Map<String, Object> metadata =
        Map.of("name", name, "ownerReferences", OwnNamespace.owners(reference));
    Object account =
        Map.of("kind", "ServiceAccount", "name", OwnNamespace.ACCOUNT, "namespace", name);
    return List.of(
        Kubectl.object(group + "/v1", "ClusterRole")
            .putPOJO("metadata", metadata)
            .putPOJO("rules", KubernetesRights.OWN_PODS.rules()),
        Kubectl.object(group + "/v1", "ClusterRoleBinding")
            .putPOJO("metadata", metadata)
            .putPOJO("roleRef", Map.of("apiGroup", group, "kind", "ClusterRole", "name", name))
            .putPOJO("subjects", List.of(account)),
        job);
  }

  private List<Path> follow() throws FaultNotInjected {
    Time time = new RealTime();
    long lastActiveNanos = time.nanos();
    while (!hasEnded()) {
      List<PodStatus> pods = PodStatus.list(kubectl, "");
      for (PodStatus pod : pods) {
        if (pod.lacksImage()) {
          throw new FaultNotInjected(pod.failure(any -> true).orElseThrow());
        }
        if (pod.isUp()) {
          lastActiveNanos = time.nanos();
          podThreads.computeIfAbsent(
              pod.uid(), any -> Thread.ofPlatform().daemon().start(() -> serve(pod)));
        }
      }
      if (time.nanos() - lastActiveNanos > IDLE_TIMEOUT.toNanos()) {
        throw new FaultNotInjected(
            "no pod of the job has run for %d minutes%s"
                .formatted(
                    IDLE_TIMEOUT.toMinutes(),
                    pods.isEmpty() ? "" : "; " + pods.getLast().pendingReason()));
      }
      Polling.pause(POLL_INTERVAL);
    }
    if (resultFolders.isEmpty()) {
      throw new FaultNotInjected("no pod of the job has left results");
    }
    return List.copyOf(resultFolders);
  }

  private boolean hasEnded() throws FaultNotInjected {
    return kubectl.list("jobs", "").stream()
        .flatMap(job -> job.at("/status/conditions").valueStream())
        .anyMatch(it -> it.path("type").asText().matches("Complete|Failed"));
  }

  /**
   * Uploads the files, prints the pod's output, and fetches its results. A pod that retries a shard
   * replaces the earlier results.
   */
  private void serve(PodStatus pod) {
    int index =
        pod.json()
            .at("/metadata/annotations")
            .path("batch.kubernetes.io/job-completion-index")
            .asInt();
    String title = "shard " + (index + 1) + ": ";
    Path archive = localFolder.resolve(pod.uid() + ".tar");
    try {
      exec(
          pod,
          "tar -xf - --no-same-owner --no-overwrite-dir -C / && touch /tmp/sent",
          Optional.of(localFolder.resolve("files.tar")),
          Optional.empty());
      printOutput(pod, title);
      exec(
          pod,
          "tar -cf - -C /results/shard-" + index + " .",
          Optional.empty(),
          Optional.of(archive));
      Path results = localFolder.resolve("shard-" + index);
      Folders.delete(results);
      FileArchives.unpack(archive, results);
      resultFolders.add(results);
    } catch (FaultNotInjected | IOException e) {
      lines.accept(title + "no results: " + e.getMessage());
    }
    kubectl.program("exec", pod.name(), "--", "touch", "/tmp/fetched").run(TRANSFER_TIMEOUT);
  }

  /** Resumes after the last printed line if the connection breaks, as long-lived connections do. */
  private void printOutput(PodStatus pod, String title) throws FaultNotInjected {
    int printed = 0;
    while (PodStatus.list(kubectl, "").stream()
        .anyMatch(it -> it.uid().equals(pod.uid()) && it.isUp())) {
      try (ProgramDialogue log =
          new ProgramDialogue(kubectl.program("logs", "--follow", pod.name()))) {
        int seen = 0;
        for (Optional<String> line = log.await("", IDLE_TIMEOUT).line();
            line.isPresent();
            line = log.await("", IDLE_TIMEOUT).line()) {
          if (line.get().equals(END_MARKER)) {
            return;
          }
          if (++seen > printed) {
            printed = seen;
            lines.accept(title + line.get());
          }
        }
      }
      Polling.pause(POLL_INTERVAL);
    }
    throw new FaultNotInjected("its pod has ended early");
  }

  private void exec(PodStatus pod, String script, Optional<Path> input, Optional<Path> output)
      throws FaultNotInjected {
    CommandResult result =
        kubectl
            .program("exec", "--stdin=" + input.isPresent(), pod.name(), "--", "sh", "-c", script)
            .runRedirected(TRANSFER_TIMEOUT, input, output);
    if (!result.succeeded()) {
      throw new FaultNotInjected("copying files " + result.failure());
    }
  }
}
