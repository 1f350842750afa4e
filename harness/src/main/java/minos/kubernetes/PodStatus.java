package minos.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;

/** A pod, as Kubernetes describes it. */
public record PodStatus(JsonNode json) {
  private static final Set<String> PULL_ERRORS =
      Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull");
  private static final Set<String> OTHER_ERRORS =
      Set.of("CreateContainerError", "CreateContainerConfigError", "RunContainerError");

  public static List<PodStatus> list(Kubectl kubectl, String selector) throws FaultNotInjected {
    return kubectl.list("pods", selector).stream().map(PodStatus::new).toList();
  }

  public String name() {
    return json.at("/metadata/name").asText();
  }

  String uid() {
    return json.at("/metadata/uid").asText();
  }

  String address() {
    return json.at("/status/podIP").asText();
  }

  /** Whether it runs, and is not being deleted. */
  public boolean isUp() {
    return json.at("/status/phase").asText().equals("Running")
        && !address().isEmpty()
        && !json.path("metadata").has("deletionTimestamp");
  }

  /** The names of its containers that are running. */
  public List<String> running() {
    return containers()
        .filter(it -> it.path("state").has("running"))
        .map(it -> it.path("name").asText())
        .toList();
  }

  private Stream<JsonNode> containers() {
    return Stream.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
        .flatMap(kind -> json.path("status").path(kind).valueStream());
  }

  /** Why one of some containers will never run, and what to do; empty if they still may. */
  public Optional<String> failure(Predicate<String> wanted) {
    return containers()
        .filter(it -> wanted.test(it.path("name").asText()))
        .flatMap(container -> failureOf(container).stream())
        .findFirst()
        .map(why -> "pod " + name() + ": " + why);
  }

  /** Whether it waits for an image that it will not get. */
  boolean lacksImage() {
    return containers()
        .anyMatch(it -> PULL_ERRORS.contains(it.at("/state/waiting/reason").asText()));
  }

  private static Optional<String> failureOf(JsonNode container) {
    JsonNode waiting = container.at("/state/waiting");
    if (PULL_ERRORS.contains(waiting.path("reason").asText())) {
      return Optional.of(
          "the cluster cannot pull the image %s; load it into the cluster, or push it and name it with %s"
              .formatted(
                  container.path("image").asText(), source(container.path("name").asText())));
    }
    if (OTHER_ERRORS.contains(waiting.path("reason").asText())) {
      return Optional.of(waiting.path("message").asText());
    }
    JsonNode ended = container.at("/state/terminated");
    return ended.path("exitCode").asInt() == 0
        ? Optional.empty()
        : Optional.of(
            "its container %s exited with code %d %s"
                .formatted(
                    container.path("name").asText(),
                    ended.path("exitCode").asInt(),
                    ended.path("message").asText())
                .strip());
  }

  private static String source(String container) {
    return switch (container) {
      case PodManifests.SERVER -> "--image";
      case SubmittedJob.CONTAINER -> SubmittedJob.IMAGE_VARIABLE;
      default -> Pods.TOOLS_VARIABLE;
    };
  }

  /** What Kubernetes says that it waits for. */
  public String delay() {
    return "pod "
        + name()
        + ": "
        + json.at("/status/conditions")
            .valueStream()
            .filter(it -> it.has("message"))
            .map(it -> it.path("message").asText())
            .findFirst()
            .orElse("it is not running");
  }
}
