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
 * What Minos must be allowed to do.
 *
 * @param verbs by resource, such as {@code pods/exec} or {@code jobs.batch}
 */
public record KubernetesRights(Map<String, List<String>> verbs) {
  private static final List<String> STREAM = List.of("create", "get");

  /** For clusters in namespaces of their own. */
  public static final KubernetesRights OWN_PODS =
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
              STREAM,
              "pods/portforward",
              STREAM));

  /**
   * For a job; its pods get {@link #OWN_PODS} if they run clusters, which only those may grant who
   * have them.
   */
  static KubernetesRights job(boolean runsClusters) {
    Map<String, List<String>> verbs =
        new TreeMap<>(
            runsClusters
                ? OWN_PODS.verbs
                : Map.of(
                    "serviceaccounts",
                    List.of("create"),
                    "pods",
                    List.of("get", "list"),
                    "pods/exec",
                    STREAM));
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
                List.of(attributes(each.getKey()).getOrDefault("group", "")),
                "resources",
                List.of(each.getKey().replaceFirst("\\..*", "")),
                "verbs",
                each.getValue()))
        .toList();
  }

  static KubernetesRights attached(boolean deletes, boolean listsServices) {
    Map<String, List<String>> verbs =
        new TreeMap<>(
            Map.of(
                "pods",
                deletes ? List.of("delete", "get", "list") : List.of("get", "list"),
                "pods/ephemeralcontainers",
                List.of("update"),
                "pods/exec",
                STREAM,
                "pods/portforward",
                STREAM));
    if (listsServices) {
      verbs.put("services", List.of("list"));
    }
    return new KubernetesRights(verbs);
  }

  /**
   * Asks for all in one call.
   *
   * @param kubectl without a namespace to ask for all of them
   * @throws FaultNotInjected with those that are missing, and the command that makes a role with
   *     all
   */
  public void require(Kubectl kubectl) throws FaultNotInjected {
    List<String> names = new ArrayList<>();
    List<Object> reviews = new ArrayList<>();
    new TreeMap<>(verbs)
        .forEach((resource, all) ->
            all.forEach(verb -> {
              names.add(verb + " " + resource);
              reviews.add(review(kubectl.namespace(), resource, verb));
            }));
    List<String> answers =
        kubectl
            .create(reviews, "--output=jsonpath={.status.allowed}{\"\\n\"}")
            .lines()
            .filter(line -> line.matches("true|false"))
            .toList();
    List<String> missing =
        IntStream.range(0, answers.size())
            .filter(at -> answers.get(at).equals("false"))
            .mapToObj(names::get)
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

  private static Object review(String namespace, String resource, String verb) {
    Map<String, String> attributes = new TreeMap<>(attributes(resource));
    attributes.putAll(Map.of("namespace", namespace, "verb", verb));
    return Kubectl.object("authorization.k8s.io/v1", "SelfSubjectAccessReview")
        .putPOJO("spec", Map.of("resourceAttributes", attributes));
  }

  private static Map<String, String> attributes(String resource) {
    String[] parts = resource.split("[./]", 2);
    return parts.length == 1
        ? Map.of("resource", resource)
        : Map.of("resource", parts[0], resource.contains("/") ? "subresource" : "group", parts[1]);
  }
}
