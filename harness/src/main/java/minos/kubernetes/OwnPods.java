package minos.kubernetes;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import minos.cluster.FaultNotInjected;

/**
 * Creates pods in a namespace of its own.
 *
 * @param specs by node
 * @param hasClaims whether the cluster makes volumes that outlive a pod
 */
record OwnPods(OwnNamespace namespace, Map<String, PodSpec> specs, boolean hasClaims)
    implements PodSource {
  static OwnPods create(List<PodSpec> specs) throws FaultNotInjected {
    Kubectl cluster = Kubectl.current();
    KubernetesRights.OWN_PODS.require(cluster);
    boolean hasClaims =
        cluster.list("storageclasses", "").stream()
            .anyMatch(it ->
                it.at("/metadata/annotations")
                    .path("storageclass.kubernetes.io/is-default-class")
                    .asText()
                    .equals("true"));
    OwnPods pods =
        new OwnPods(
            OwnNamespace.create(cluster),
            specs.stream().collect(Collectors.toMap(PodSpec::node, spec -> spec)),
            hasClaims);
    try {
      if (hasClaims) {
        String unused = pods.kubectl().create(specs.stream().map(PodManifests::claim).toList());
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
  public List<ReadyPod> provide(List<String> nodes) throws FaultNotInjected {
    String unused =
        kubectl()
            .create(
                nodes.stream()
                    .map(node ->
                        PodManifests.pod(
                            Objects.requireNonNull(specs.get(node)), Pods.toolsImage(), hasClaims))
                    .toList());
    return awaitRunning("", nodes, List.of(PodManifests.SERVER, PodManifests.TOOLS), any -> true)
        .stream()
        .map(pod -> new ReadyPod(pod, PodManifests.TOOLS))
        .toList();
  }

  @Override
  public Optional<String> deletionObstacle() {
    return hasClaims
        ? Optional.empty()
        : Optional.of(
            "the cluster has no default storage class, so the data of a pod would go with it");
  }

  @Override
  public void close() {
    namespace.close();
  }
}
