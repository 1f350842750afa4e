package minos.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;

/**
 * The RBAC permissions that Minos needs.
 *
 * @param verbs maps each resource, such as {@code pods/exec} or {@code jobs.batch}, to the verbs
 *     needed on it
 */
public record KubernetesRights(Map<String, List<String>> verbs) {
  private static final List<String> STREAMING_VERBS = List.of("create", "get");

  /** For clusters that Minos creates itself. */
  public static final KubernetesRights FOR_CREATING_CLUSTERS =
      new KubernetesRights(
          Map.of(
              "namespaces",
              List.of("create", "delete", "list"),
              "serviceaccounts",
              List.of("create"),
              "persistentvolumeclaims",
              List.of("create"),
              "storageclasses.storage.k8s.io",
              List.of("list"),
              "pods",
              List.of("create", "delete", "get", "list"),
              "pods/exec",
              STREAMING_VERBS,
              "pods/portforward",
              STREAMING_VERBS));

  /**
   * The permissions needed to start a job. Includes {@link #FOR_CREATING_CLUSTERS} if the job
   * starts clusters of pods itself, because users can grant only permissions that they hold.
   */
  static KubernetesRights forJob(boolean runsClusters) {
    Map<String, List<String>> verbs =
        new TreeMap<>(
            runsClusters
                ? FOR_CREATING_CLUSTERS.verbs
                : Map.of(
                    "serviceaccounts",
                    List.of("create"),
                    "pods",
                    List.of("get", "list"),
                    "pods/exec",
                    STREAMING_VERBS));
    verbs.putAll(
        Map.of(
            "namespaces",
            List.of("create", "delete", "get", "list"),
            "jobs.batch",
            List.of("create", "list"),
            "pods/log",
            List.of("get")));
    if (runsClusters) {
      Stream.of("clusterroles", "clusterrolebindings")
          .forEach(kind -> verbs.put(kind + ".rbac.authorization.k8s.io", List.of("create")));
    }
    return new KubernetesRights(verbs);
  }

  /** The rules of a role with these rights. */
  List<Object> rules() {
    return verbs.entrySet().stream()
        .<Object>map(each ->
            Map.of(
                "apiGroups",
                List.of(resourceAttributes(each.getKey()).getOrDefault("group", "")),
                "resources",
                List.of(withoutGroup(each.getKey())),
                "verbs",
                each.getValue()))
        .toList();
  }

  /** Turns {@code jobs.batch} into {@code jobs}. */
  private static String withoutGroup(String resource) {
    return resource.replaceFirst("\\..*", "");
  }

  /** For existing pods, to which Minos adds an ephemeral container. */
  static KubernetesRights forAttachedPods(boolean deletesPods, boolean listsServices) {
    Map<String, List<String>> verbs =
        new TreeMap<>(
            Map.of(
                "pods",
                deletesPods ? List.of("delete", "get", "list") : List.of("get", "list"),
                "pods/ephemeralcontainers",
                List.of("update"),
                "pods/exec",
                STREAMING_VERBS,
                "pods/portforward",
                STREAMING_VERBS));
    if (listsServices) {
      verbs.put("services", List.of("list"));
    }
    return new KubernetesRights(verbs);
  }

  /**
   * Checks all permissions in one call.
   *
   * @param kubectl if it has no namespace, the check covers all namespaces
   * @throws FaultNotInjected naming the missing permissions, and the command that creates a
   *     sufficient role
   */
  public void require(Kubectl kubectl) throws FaultNotInjected {
    List<String> permissions = new ArrayList<>();
    List<Object> reviews = new ArrayList<>();
    new TreeMap<>(verbs)
        .forEach((resource, resourceVerbs) ->
            resourceVerbs.forEach(verb -> {
              permissions.add(verb + " " + resource);
              reviews.add(accessReview(kubectl.namespace(), resource, verb));
            }));
    List<String> answers =
        kubectl
            .create(reviews, "--output=jsonpath={.status.allowed}{\"\\n\"}")
            .lines()
            .filter(line -> line.matches("true|false"))
            .toList();
    List<String> missing =
        IntStream.range(0, answers.size())
            .filter(i -> answers.get(i).equals("false"))
            .mapToObj(permissions::get)
            .toList();
    if (!missing.isEmpty()) {
      throw new FaultNotInjected(
          "you may not %s; have this role bound to you: kubectl create %s --verb=%s --resource=%s"
              .formatted(
                  String.join(", ", missing),
                  kubectl.namespace().isEmpty()
                      ? "clusterrole minos"
                      : "role minos --namespace " + kubectl.namespace(),
                  verbs.values().stream()
                      .flatMap(List::stream)
                      .distinct()
                      .sorted()
                      .collect(Collectors.joining(",")),
                  String.join(",", new TreeSet<>(verbs.keySet()))));
    }
  }

  private static Object accessReview(String namespace, String resource, String verb) {
    Map<String, String> attributes = new TreeMap<>(resourceAttributes(resource));
    attributes.putAll(Map.of("namespace", namespace, "verb", verb));
    return Kubectl.newManifest("authorization.k8s.io/v1", "SelfSubjectAccessReview")
        .putPOJO("spec", Map.of("resourceAttributes", attributes));
  }

  /**
   * Splits {@code pods/exec} into resource and subresource, and {@code jobs.batch} into resource
   * and group.
   */
  private static Map<String, String> resourceAttributes(String resource) {
    String[] parts = resource.split("[./]", 2);
    if (parts.length == 1) {
      return Map.of("resource", resource);
    }
    String suffixKey = resource.contains("/") ? "subresource" : "group";
    return Map.of("resource", parts[0], suffixKey, parts[1]);
  }
}
