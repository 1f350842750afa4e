package minos.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minos.cluster.FaultNotInjected;
import minos.local.OwnerProcess;
import minos.local.UniqueNumber;
import minos.log.MinosLog;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A namespace that Minos makes for one run, and removes afterwards. Here, {@link FaultNotInjected}
 * means that a kubectl command failed.
 */
public record TemporaryNamespace(Kubectl kubectl) implements AutoCloseable {
  /**
   * The pods' service account. Minos creates its own, because Kubernetes creates the default
   * account late, and rejects pods whose account does not exist yet.
   */
  public static final String SERVICE_ACCOUNT = "minos";

  /**
   * The environment variable that is set if Minos itself runs in a Kubernetes job. It holds the
   * {@code name/uid} of the job's namespace. That namespace owns the ones created here, so deleting
   * it deletes them, too.
   */
  static final String PARENT_VARIABLE = "MINOS_PARENT_NAMESPACE";

  private static final MinosLog LOG = MinosLog.of(TemporaryNamespace.class);
  private static final String MANAGED_BY = "app.kubernetes.io/managed-by";
  private static final String OWNER_ANNOTATION = "minos-owner";

  /**
   * Creates a namespace at the Pod Security level "privileged", because network faults need
   * NET_ADMIN.
   */
  public static TemporaryNamespace create(Kubectl cluster) throws FaultNotInjected {
    String name = "minos-" + UniqueNumber.next();
    ObjectNode namespace = Kubectl.newManifest("v1", "Namespace");
    ObjectNode metadata = namespace.putObject("metadata").put("name", name);
    metadata.putPOJO(
        "labels", Map.of(MANAGED_BY, "minos", "pod-security.kubernetes.io/enforce", "privileged"));
    metadata.putPOJO("annotations", Map.of(OWNER_ANNOTATION, OwnerProcess.self().label()));
    metadata.putPOJO(
        "ownerReferences", ownerReferences(System.getenv().getOrDefault(PARENT_VARIABLE, "")));
    ObjectNode account = Kubectl.newManifest("v1", "ServiceAccount");
    account.putObject("metadata").put("name", SERVICE_ACCOUNT).put("namespace", name);
    cluster.create(List.of(namespace, account));
    return new TemporaryNamespace(cluster.withNamespace(name));
  }

  /**
   * This namespace as {@code name/uid}, for {@link #PARENT_VARIABLE} and {@link #ownerReferences}.
   */
  String nameAndUid() throws FaultNotInjected {
    return kubectl.namespace()
        + "/"
        + kubectl
            .run(
                /* input= */ "",
                "get",
                "namespace",
                kubectl.namespace(),
                "--output=jsonpath={.metadata.uid}")
            .strip();
  }

  /**
   * The owner references that make Kubernetes delete an object together with a namespace; none for
   * an empty reference.
   */
  static List<Object> ownerReferences(String reference) {
    String[] nameAndUid = reference.split("/", 2);
    return nameAndUid.length < 2
        ? List.of()
        : List.of(
            Kubectl.newManifest("v1", "Namespace")
                .put("name", nameAndUid[0])
                .put("uid", nameAndUid[1]));
  }

  /**
   * Removes the namespaces left by local Minos processes that have ended; returns a message for
   * each.
   */
  public static List<String> removeLeftovers() {
    Kubectl cluster = Kubectl.current();
    List<String> messages = new ArrayList<>();
    try {
      for (JsonNode namespace : cluster.list("namespaces", MANAGED_BY + "=minos")) {
        JsonNode metadata = namespace.path("metadata");
        if (!metadata.has("deletionTimestamp") && hasOwnerExited(metadata)) {
          new TemporaryNamespace(cluster.withNamespace(metadata.path("name").asString(""))).close();
          messages.add(
              "removed the namespace of a killed run: " + metadata.path("name").asString(""));
        }
      }
    } catch (FaultNotInjected e) {
      // Namespaces cannot be listed. A missing permission is reported when the run starts.
    }
    return messages;
  }

  private static boolean hasOwnerExited(JsonNode metadata) {
    String owner = metadata.path("annotations").path(OWNER_ANNOTATION).asString("");
    return OwnerProcess.parse(owner).filter(OwnerProcess::hasExited).isPresent();
  }

  @Override
  public void close() {
    try {
      kubectl.run(
          /* input= */ "",
          "delete",
          "namespace",
          kubectl.namespace(),
          "--wait=false",
          "--ignore-not-found");
    } catch (FaultNotInjected e) {
      LOG.warn("the namespace {} remains: {}", kubectl.namespace(), e.getMessage());
    }
  }
}
