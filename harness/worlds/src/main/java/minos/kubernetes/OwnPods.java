package minos.kubernetes;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import minos.cluster.FaultNotInjected;
import tools.jackson.databind.JsonNode;

/**
 * Pods that Minos creates itself, in a temporary namespace. Any failure of kubectl is thrown as
 * {@link FaultNotInjected}.
 *
 * @param specs each node's pod spec
 * @param storageClass the default storage class; if empty, data is lost with its pod
 */
record OwnPods(
    TemporaryNamespace namespace, Map<String, PodSpec> specs, Optional<JsonNode> storageClass)
    implements PodSource {
  static OwnPods create(List<PodSpec> specs) throws FaultNotInjected {
    Kubectl cluster = Kubectl.current();
    KubernetesRights.FOR_CREATING_CLUSTERS.require(cluster);
    // If several storage classes are marked as the default, Kubernetes uses the newest.
    Optional<JsonNode> storageClass =
        cluster.list("storageclasses", Kubectl.NO_SELECTOR).stream()
            .filter(it ->
                it.at("/metadata/annotations")
                    .path("storageclass.kubernetes.io/is-default-class")
                    .asString("")
                    .equals("true"))
            .max(Comparator.comparing(it -> it.at("/metadata/creationTimestamp").asString("")));
    OwnPods pods =
        new OwnPods(
            TemporaryNamespace.create(cluster),
            specs.stream().collect(Collectors.toMap(PodSpec::node, spec -> spec)),
            storageClass);
    try {
      if (storageClass.isPresent()) {
        pods.kubectl().create(specs.stream().map(PodManifests::volumeClaim).toList());
      }
      return pods;
    } catch (FaultNotInjected e) {
      pods.close();
      throw e;
    }
  }

  @Override
  public Kubectl kubectl() {
    return namespace.kubectl();
  }

  @Override
  public List<ReadyPod> providePods(List<String> nodes) throws FaultNotInjected {
    kubectl()
        .create(
            nodes.stream()
                .map(node ->
                    PodManifests.pod(
                        Objects.requireNonNull(specs.get(node)),
                        Pods.toolsImage(),
                        storageClass.isPresent()))
                .toList());
    return awaitRunning(
            Kubectl.NO_SELECTOR,
            nodes,
            List.of(PodManifests.SERVER_CONTAINER, PodManifests.TOOLS_CONTAINER),
            /* isCheckedContainer= */ any -> true)
        .stream()
        .map(pod -> new ReadyPod(pod, PodManifests.TOOLS_CONTAINER, /* serviceIps= */ List.of()))
        .toList();
  }

  @Override
  public Optional<String> whyNotDeletable() {
    return storageClass.isPresent()
        ? Optional.empty()
        : Optional.of(
            "the cluster has no default storage class, so deleting a pod would erase its data");
  }

  @Override
  public List<String> remarks() {
    return storageClass.stream()
        .filter(it -> it.path("reclaimPolicy").asString("").equals("Retain"))
        .map(it ->
            "the storage class %s retains volumes, so one for each node stays after the run; delete those of 'kubectl get pv | grep %s/'"
                .formatted(it.at("/metadata/name").asString(""), kubectl().namespace()))
        .toList();
  }

  @Override
  public void close() {
    namespace.close();
  }
}
