package minos.kubernetes;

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
import minos.host.remote.InteractiveProcess;
import minos.json.JsonTrees;
import minos.local.CommandResult;
import minos.local.FileArchives;
import minos.local.Folders;
import minos.local.LocalProgram;
import minos.time.Polling;
import minos.time.RealTime;
import minos.time.Time;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a suite as an Indexed Job in a dedicated namespace. Needs no shared volume: Minos uploads
 * the suite's files to each running pod, and downloads the results before the pod exits. Here,
 * {@link FaultNotInjected} stands for any failure of kubectl or of a pod.
 */
public final class SubmittedJob {
  /**
   * The environment variable that overrides the Minos image, for clusters that pull from a
   * registry.
   */
  public static final String IMAGE_VARIABLE = "MINOS_IMAGE";

  static final String CONTAINER = "minos";

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(10);

  /** The job fails if no pod runs, or the API server does not answer, for this long. */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

  private static final String END_MARKER = "minos: this shard has ended";

  /**
   * The script of a shard; its arguments are the working folder and the command. It waits for the
   * upload (/tmp/sent), runs the command, and waits for the download of the results (/tmp/fetched).
   */
  private static final String SHARD_SCRIPT =
      """
      await() { for second in $(seq 600); do [ -e /tmp/$1 ] && return; sleep 1; done; exit 255; }
      await sent; mkdir -p "$0" && cd "$0" && "$@"; code=$?
      echo; echo '%s'; await fetched; exit $code
      """
          .formatted(END_MARKER);

  private final Kubectl kubectl;
  private final Path localFolder;
  private final Consumer<String> lineSink;

  /** The thread that runs {@link #superviseShard} for each pod, by pod UID. */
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

  private SubmittedJob(Kubectl kubectl, Path localFolder, Consumer<String> lineSink) {
    this.kubectl = kubectl;
    this.localFolder = localFolder;
    this.lineSink = lineSink;
  }

  /**
   * Runs the job to completion, and removes it.
   *
   * @param localFolder an empty folder
   * @param lineSink receives the pods' output, on any thread
   * @return a subfolder for each shard that has results
   */
  public static List<Path> run(Request request, Path localFolder, Consumer<String> lineSink)
      throws ClusterFailed {
    Kubectl cluster = Kubectl.current();
    try {
      KubernetesRights.forJob(request.runsClusters).require(cluster);
      TemporaryNamespace.removeLeftovers().forEach(lineSink);
      List<String> archivedFiles =
          request.files.stream().map(SubmittedJob::relativeToRoot).toList();
      FileArchives.pack(Path.of("/"), archivedFiles, localFolder.resolve("files.tar"));
      try (TemporaryNamespace namespace = TemporaryNamespace.create(cluster)) {
        Thread onExit = new Thread(namespace::close);
        Runtime.getRuntime().addShutdownHook(onExit);
        namespace.kubectl().create(manifests(request, namespace));
        lineSink.accept("submitted to the namespace " + namespace.kubectl().namespace());
        List<Path> shards =
            new SubmittedJob(namespace.kubectl(), localFolder, lineSink).awaitResults();
        Runtime.getRuntime().removeShutdownHook(onExit);
        return shards;
      }
    } catch (FaultNotInjected | IOException | JacksonException e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  private static String relativeToRoot(Path file) {
    return file.toAbsolutePath().normalize().toString().substring("/".length());
  }

  private static List<Object> manifests(Request request, TemporaryNamespace namespace)
      throws FaultNotInjected, IOException {
    // The dry run converts the YAML manifest to JSON.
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
            .put("serviceAccountName", TemporaryNamespace.SERVICE_ACCOUNT)
            .putPOJO("volumes", List.of(Map.of("name", "results", "emptyDir", Map.of())));
    ObjectNode container =
        ((ObjectNode) pod.at("/containers/0"))
            .put("image", System.getenv().getOrDefault(IMAGE_VARIABLE, "minos"))
            .put("imagePullPolicy", "IfNotPresent");
    // Wrap the command in SHARD_SCRIPT. Kubernetes expands a dollar sign unless it is doubled.
    container.set("args", container.get("command"));
    container.putPOJO(
        "command",
        Stream.of("sh", "-c", SHARD_SCRIPT, Path.of("").toAbsolutePath().toString())
            .map(word -> word.replace("$", "$$"))
            .toList());
    container.putPOJO("securityContext", Map.of("runAsUser", 0));
    String namespaceReference = namespace.nameAndUid();
    container
        .withArray("env")
        .addPOJO(Map.of("name", TemporaryNamespace.PARENT_VARIABLE, "value", namespaceReference))
        .addPOJO(Map.of("name", Pods.TOOLS_IMAGE_ENV, "value", Pods.toolsImage()));
    return request.runsClusters
        ? withClusterPermissions(job, namespace, namespaceReference)
        : List.of(job);
  }

  /** The job, preceded by the role and binding that let its pods create test clusters. */
  private static List<Object> withClusterPermissions(
      JsonNode job, TemporaryNamespace namespace, String namespaceReference) {
    String name = namespace.kubectl().namespace();
    String rbacApiGroup = "rbac.authorization.k8s.io";
    Map<String, Object> metadata =
        Map.of(
            "name",
            name,
            "ownerReferences",
            TemporaryNamespace.ownerReferences(namespaceReference));
    Object account =
        Map.of(
            "kind",
            "ServiceAccount",
            "name",
            TemporaryNamespace.SERVICE_ACCOUNT,
            "namespace",
            name);
    return List.of(
        Kubectl.newManifest(rbacApiGroup + "/v1", "ClusterRole")
            .putPOJO("metadata", metadata)
            .putPOJO("rules", KubernetesRights.FOR_CREATING_CLUSTERS.rules()),
        Kubectl.newManifest(rbacApiGroup + "/v1", "ClusterRoleBinding")
            .putPOJO("metadata", metadata)
            .putPOJO(
                "roleRef", Map.of("apiGroup", rbacApiGroup, "kind", "ClusterRole", "name", name))
            .putPOJO("subjects", List.of(account)),
        job);
  }

  private List<Path> awaitResults() throws FaultNotInjected {
    Time time = new RealTime();
    long lastActiveNanos = time.nanos();
    while (!hasEnded()) {
      List<PodStatus> pods = pods();
      for (PodStatus pod : pods) {
        if (pod.hasPullError()) {
          throw new FaultNotInjected(pod.failure(anyContainer -> true).orElseThrow());
        }
        if (pod.isUp()) {
          lastActiveNanos = time.nanos();
          podThreads.computeIfAbsent(
              pod.uid(), any -> Thread.ofPlatform().daemon().start(() -> superviseShard(pod)));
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

  private interface ApiCall<T> {
    T call() throws FaultNotInjected;
  }

  /**
   * An API server fails single requests, as in an upgrade, while the job goes on. Every call that
   * comes here may be repeated.
   */
  private static <T> T retrying(ApiCall<T> request) throws FaultNotInjected {
    Time time = new RealTime();
    long startNanos = time.nanos();
    while (true) {
      try {
        return request.call();
      } catch (FaultNotInjected e) {
        if (time.nanos() - startNanos > IDLE_TIMEOUT.toNanos()) {
          throw e;
        }
        Polling.pause(POLL_INTERVAL);
      }
    }
  }

  private List<PodStatus> pods() throws FaultNotInjected {
    return retrying(() -> PodStatus.list(kubectl, Kubectl.NO_SELECTOR));
  }

  private boolean hasEnded() throws FaultNotInjected {
    return retrying(() -> kubectl.list("jobs", Kubectl.NO_SELECTOR)).stream()
        .flatMap(job -> job.at("/status/conditions").valueStream())
        .anyMatch(it -> it.path("type").asString("").matches("Complete|Failed"));
  }

  /**
   * Uploads the files, prints the pod's output, and fetches its results. A pod that retries a shard
   * replaces the earlier results.
   */
  private void superviseShard(PodStatus pod) {
    int shardIndex =
        pod.json()
            .at("/metadata/annotations")
            .path("batch.kubernetes.io/job-completion-index")
            .asInt(0);
    String linePrefix = "shard " + (shardIndex + 1) + ": ";
    Path archive = localFolder.resolve(pod.uid() + ".tar");
    try {
      exec(
          pod,
          "tar -xf - --no-same-owner --no-overwrite-dir -C / && touch /tmp/sent",
          /* input= */ Optional.of(localFolder.resolve("files.tar")),
          /* output= */ Optional.empty());
      printOutput(pod, linePrefix);
      exec(
          pod,
          "tar -cf - -C /results/shard-" + shardIndex + " .",
          /* input= */ Optional.empty(),
          /* output= */ Optional.of(archive));
      Path results = localFolder.resolve("shard-" + shardIndex);
      Folders.delete(results);
      FileArchives.unpack(archive, results);
      resultFolders.add(results);
    } catch (FaultNotInjected | IOException e) {
      lineSink.accept(linePrefix + "no results: " + e.getMessage());
    }
    try {
      exec(
          pod, "touch /tmp/fetched", /* input= */ Optional.empty(), /* output= */ Optional.empty());
    } catch (FaultNotInjected e) {
      // The pod has ended, or will after its own timeout.
    }
  }

  /**
   * Streams the pod's output. If the connection breaks, reconnects and skips the lines already
   * printed.
   */
  private void printOutput(PodStatus pod, String linePrefix) throws FaultNotInjected {
    int printedLines = 0;
    while (isStillUp(pod)) {
      try (InteractiveProcess log =
          new InteractiveProcess(kubectl.program("logs", "--follow", pod.name()))) {
        int readLines = 0;
        for (Optional<String> line = nextLine(log); line.isPresent(); line = nextLine(log)) {
          if (line.get().equals(END_MARKER)) {
            return;
          }
          readLines++;
          if (readLines > printedLines) {
            printedLines = readLines;
            lineSink.accept(linePrefix + line.get());
          }
        }
      }
      Polling.pause(POLL_INTERVAL);
    }
    throw new FaultNotInjected("its pod has ended early");
  }

  private boolean isStillUp(PodStatus pod) throws FaultNotInjected {
    return pods().stream().anyMatch(it -> it.uid().equals(pod.uid()) && it.isUp());
  }

  private static Optional<String> nextLine(InteractiveProcess log) {
    // With an empty prefix, the very next line is the marker line.
    return log.readUntilLine(/* markerPrefix= */ "", IDLE_TIMEOUT).markerLine();
  }

  private void exec(PodStatus pod, String script, Optional<Path> input, Optional<Path> output)
      throws FaultNotInjected {
    LocalProgram exec =
        kubectl.program(
            "exec", "--stdin=" + input.isPresent(), pod.name(), "--", "sh", "-c", script);
    CommandResult result =
        retrying(() -> {
          CommandResult attempt = exec.runRedirected(TRANSFER_TIMEOUT, input, output);
          boolean hasRun = attempt.succeeded() || attempt.output().contains("command terminated");
          if (!hasRun && isStillUp(pod)) {
            throw new FaultNotInjected("copying files " + attempt.failureMessage());
          }
          return attempt;
        });
    if (!result.succeeded()) {
      throw new FaultNotInjected("copying files " + result.failureMessage());
    }
  }
}
