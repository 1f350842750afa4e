package minos.kubernetes;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import tools.jackson.databind.JsonNode;

/** A pod, as Kubernetes describes it. */
public record PodStatus(JsonNode json) {
  private static final Set<String> PULL_ERRORS =
      Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull");
  private static final Set<String> CONTAINER_START_ERRORS =
      Set.of("CreateContainerError", "CreateContainerConfigError", "RunContainerError");
  private static final Set<String> PERSISTENT_VOLUME_TYPES =
      Set.of("persistentVolumeClaim", "hostPath", "nfs", "iscsi");

  public static List<PodStatus> list(Kubectl kubectl, String selector) throws FaultNotInjected {
    return kubectl.list("pods", selector).stream().map(PodStatus::new).toList();
  }

  public String name() {
    return json.at("/metadata/name").asString("");
  }

  String uid() {
    return json.at("/metadata/uid").asString("");
  }

  String address() {
    return json.at("/status/podIP").asString("");
  }

  /** Whether the pod is running and not terminating. */
  public boolean isUp() {
    return json.at("/status/phase").asString("").equals("Running")
        && !address().isEmpty()
        && !json.path("metadata").has("deletionTimestamp");
  }

  /**
   * Why deleting this pod would do lasting damage; empty if it would be recreated with its data.
   */
  Optional<String> whyNotDeletable() {
    // A Kubernetes Node does not count: it owns static pods, and ignores their deletion.
    boolean hasController =
        json.at("/metadata/ownerReferences")
            .valueStream()
            .anyMatch(it ->
                it.path("controller").asBoolean(false)
                    && !it.path("kind").asString("").equals("Node"));
    if (!hasController) {
      return Optional.of(
          "pod " + name() + " has no controller that would create it again; use a StatefulSet");
    }
    List<JsonNode> persistentVolumeNames =
        json.at("/spec/volumes")
            .valueStream()
            .filter(volume -> PERSISTENT_VOLUME_TYPES.stream().anyMatch(volume::has))
            .map(volume -> volume.path("name"))
            .toList();
    boolean writesToPersistentVolume =
        json.at("/spec/containers")
            .valueStream()
            .flatMap(container -> container.path("volumeMounts").valueStream())
            .anyMatch(it ->
                persistentVolumeNames.contains(it.path("name"))
                    && !it.path("readOnly").asBoolean(false));
    return writesToPersistentVolume
        ? Optional.empty()
        : Optional.of(
            "pod "
                + name()
                + " writes to no volume that outlives it, so its data would be erased; give it a"
                + " PersistentVolumeClaim");
  }

  /** The IPv4 cluster addresses of the services that select only this pod. */
  List<String> exclusiveServiceAddresses(List<JsonNode> services, List<PodStatus> pods) {
    return services.stream()
        .filter(this::isSelectedBy)
        .filter(service ->
            pods.stream().noneMatch(pod -> !pod.uid().equals(uid()) && pod.isSelectedBy(service)))
        .map(service -> service.at("/spec/clusterIP").asString(""))
        .filter(address -> address.matches("[0-9.]+"))
        .toList();
  }

  private boolean isSelectedBy(JsonNode service) {
    JsonNode selector = service.at("/spec/selector");
    return !selector.isEmpty()
        && selector.properties().stream()
            .allMatch(it -> json.at("/metadata/labels").path(it.getKey()).equals(it.getValue()));
  }

  /** The names of its containers that are running. */
  public List<String> runningContainers() {
    return containerStatuses()
        .filter(it -> it.path("state").has("running"))
        .map(it -> it.path("name").asString(""))
        .toList();
  }

  private Stream<JsonNode> containerStatuses() {
    return Stream.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
        .flatMap(kind -> json.path("status").path(kind).valueStream());
  }

  /** Describes a permanent failure of a selected container, with advice; empty if there is none. */
  public Optional<String> failure(Predicate<String> isSelected) {
    return containerStatuses()
        .filter(it -> isSelected.test(it.path("name").asString("")))
        .flatMap(container -> failureOf(container).stream())
        .findFirst()
        .map(why -> "pod " + name() + ": " + why);
  }

  /** Whether an image of this pod cannot be pulled. */
  boolean hasPullError() {
    return containerStatuses()
        .anyMatch(it -> PULL_ERRORS.contains(it.at("/state/waiting/reason").asString("")));
  }

  private static Optional<String> failureOf(JsonNode container) {
    JsonNode waiting = container.at("/state/waiting");
    if (PULL_ERRORS.contains(waiting.path("reason").asString(""))) {
      return Optional.of(
          "the cluster cannot pull the image %s; load it into the cluster, or push it and name it with %s"
              .formatted(
                  container.path("image").asString(""),
                  imageSetting(container.path("name").asString(""))));
    }
    if (CONTAINER_START_ERRORS.contains(waiting.path("reason").asString(""))) {
      return Optional.of(waiting.path("message").asString(""));
    }
    JsonNode terminated = container.at("/state/terminated");
    return terminated.path("exitCode").asInt(0) == 0
        ? Optional.empty()
        : Optional.of(
            "its container %s exited with code %d %s"
                .formatted(
                    container.path("name").asString(""),
                    terminated.path("exitCode").asInt(0),
                    terminated.path("message").asString(""))
                .strip());
  }

  /** The option or environment variable with which users choose this container's image. */
  private static String imageSetting(String container) {
    return switch (container) {
      case PodManifests.SERVER_CONTAINER -> "--image";
      case SubmittedJob.CONTAINER -> SubmittedJob.IMAGE_VARIABLE;
      default -> Pods.TOOLS_IMAGE_ENV;
    };
  }

  /** Why this pod is not running yet, according to Kubernetes. */
  public String pendingReason() {
    return "pod "
        + name()
        + ": "
        + json.at("/status/conditions")
            .valueStream()
            .filter(it -> it.has("message"))
            .map(it -> it.path("message").asString(""))
            .findFirst()
            .orElse("it is not running");
  }
}
