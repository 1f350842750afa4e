package minos.kubernetes;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.Capability;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteServers;
import minos.local.UniqueNumber;
import minos.time.Polling;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds externally deployed pods, and adds an ephemeral tools container to each. That container has
 * its own processes, so it can heal faults even if Kubernetes restarts the server.
 */
final class AttachedPods implements PodSource {
  private static final String CONTAINER_PREFIX = "minos-";

  /** Matches the tools container of any run, such as {@code minos-123456789}. */
  private static final String TOOLS_CONTAINER_REGEX = CONTAINER_PREFIX + "\\d{9}";

  /** An earlier run's tools container exits within this time, even if that run was killed. */
  private static final Duration EARLIER_RUN_TIMEOUT = Duration.ofSeconds(15);

  private final Kubectl kubectl;
  private final String selector;
  private final Set<Capability> faults;
  private final String toolsContainer = CONTAINER_PREFIX + UniqueNumber.next();
  private final Set<String> attachedUids = ConcurrentHashMap.newKeySet();
  private Optional<String> whyNotDeletable = Optional.empty();

  private AttachedPods(Kubectl kubectl, String selector, Set<Capability> faults) {
    this.faults = faults;
    this.kubectl = kubectl;
    this.selector = selector;
  }

  /**
   * Selects the pods, and checks that Minos can use them.
   *
   * @param namespace empty for the context's namespace
   * @param faults the faults that the run may inject into these pods
   */
  static AttachedPods selectAndCheck(
      String namespace, String selector, int count, Set<Capability> faults)
      throws FaultNotInjected {
    Kubectl currentKubectl = Kubectl.current();
    String resolvedNamespace = namespace.isEmpty() ? contextNamespace(currentKubectl) : namespace;
    AttachedPods pods =
        new AttachedPods(currentKubectl.withNamespace(resolvedNamespace), selector, faults);
    boolean deletesPods = faults.contains(Capability.POD_DELETION);
    KubernetesRights.forAttachedPods(deletesPods, pods.hasPacketFaults()).require(pods.kubectl);
    List<PodStatus> matchingPods = PodStatus.list(pods.kubectl, selector);
    if (matchingPods.size() != count) {
      throw new FaultNotInjected(
          "the selector %s matches %d pods in the namespace %s, not %d; correct 'attach'"
              .formatted(selector, matchingPods.size(), pods.kubectl.namespace(), count));
    }
    for (PodStatus pod : matchingPods) {
      if (!pod.isUp()) {
        throw new FaultNotInjected(pod.pendingReason());
      }
      if (pod.json().at("/spec/hostNetwork").asBoolean(false)) {
        throw new FaultNotInjected(
            "pod " + pod.name() + " uses the network of its machine, which faults must not change");
      }
      if (deletesPods) {
        pods.whyNotDeletable = pods.whyNotDeletable.or(pod::whyNotDeletable);
      }
    }
    if (!Polling.untilWithLongPauses(EARLIER_RUN_TIMEOUT, pods::hasNoOtherRun)) {
      throw new FaultNotInjected(
          "another Minos run uses the pods of " + selector + "; wait for it to finish");
    }
    return pods;
  }

  /** Finds the context's namespace with a dry run, which prints where it would create an object. */
  private static String contextNamespace(Kubectl currentKubectl) throws FaultNotInjected {
    String[] dryRun = {
      "create", "configmap", "minos", "--dry-run=client", "--output=jsonpath={.metadata.namespace}"
    };
    String namespace = currentKubectl.run(/* input= */ "", dryRun).strip();
    return namespace.isEmpty() ? "default" : namespace;
  }

  private boolean hasPacketFaults() {
    return !Collections.disjoint(faults, RemoteServers.PACKET_FAULTS);
  }

  private boolean hasNoOtherRun() throws FaultNotInjected {
    return PodStatus.list(kubectl, selector).stream()
        .flatMap(pod -> pod.runningContainers().stream())
        .noneMatch(name -> name.matches(TOOLS_CONTAINER_REGEX));
  }

  @Override
  public Kubectl kubectl() {
    return kubectl;
  }

  /** After a deletion, waits for the controller's replacement pod, which may have another name. */
  @Override
  public synchronized List<ReadyPod> providePods(List<String> nodes) throws FaultNotInjected {
    if (!Polling.untilWithLongPauses(
        START_TIMEOUT, () -> unattachedPods().size() >= nodes.size())) {
      throw new FaultNotInjected(
          "no new pod of "
              + selector
              + " is running after "
              + START_TIMEOUT.toMinutes()
              + " minutes");
    }
    List<PodStatus> pods = unattachedPods().stream().limit(nodes.size()).toList();
    for (PodStatus pod : pods) {
      ObjectNode patchedPod = pod.json().deepCopy().asObject();
      patchedPod.withObject("metadata").remove("resourceVersion");
      patchedPod
          .withObject("spec")
          .withArray("ephemeralContainers")
          .add(PodManifests.toolsContainer(toolsContainer, Pods.toolsImage()));
      kubectl.run(
          patchedPod.toString(),
          "replace",
          "--raw",
          "/api/v1/namespaces/%s/pods/%s/ephemeralcontainers"
              .formatted(kubectl.namespace(), pod.name()),
          "--filename=-");
      attachedUids.add(pod.uid());
    }
    // Packet faults must also match service IPs, since packets leave the pod addressed to them.
    List<JsonNode> services =
        hasPacketFaults() ? kubectl.list("services", Kubectl.NO_SELECTOR) : List.of();
    List<PodStatus> allPods =
        services.isEmpty() ? List.of() : PodStatus.list(kubectl, Kubectl.NO_SELECTOR);
    return awaitRunning(
            selector,
            pods.stream().map(PodStatus::name).toList(),
            List.of(toolsContainer),
            toolsContainer::equals)
        .stream()
        .map(pod ->
            new ReadyPod(pod, toolsContainer, pod.exclusiveServiceAddresses(services, allPods)))
        .toList();
  }

  /**
   * The running pods that lack the tools container of this run, sorted so that {@code etcd-2} comes
   * before {@code etcd-10}.
   */
  private List<PodStatus> unattachedPods() throws FaultNotInjected {
    return PodStatus.list(kubectl, selector).stream()
        .filter(pod -> pod.isUp() && !attachedUids.contains(pod.uid()))
        .sorted(
            Comparator.comparingInt((PodStatus pod) -> pod.name().length())
                .thenComparing(PodStatus::name))
        .toList();
  }

  @Override
  public Optional<String> whyNotDeletable() {
    return whyNotDeletable;
  }

  /**
   * Does nothing: ephemeral containers cannot be removed. Each exits by itself once its watchdog,
   * which heals the pod's faults, has ended.
   */
  @Override
  public void close() {}
}
