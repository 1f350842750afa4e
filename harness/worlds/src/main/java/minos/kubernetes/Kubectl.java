package minos.kubernetes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.json.JsonTrees;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the user's kubectl in one namespace.
 *
 * @param context pinned at the start of the run, since the user may switch contexts; empty inside a
 *     pod
 * @param namespace empty for the context's namespace
 */
public record Kubectl(String context, String namespace) {
  /** The empty label selector, which matches all objects. */
  static final String NO_SELECTOR = "";

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(15);

  /** Why kubectl cannot be used, in one line; empty if the cluster answers. */
  public static Optional<String> unavailableReason() {
    if (LocalProgram.find("kubectl").isEmpty()) {
      return Optional.of("there is no kubectl on the PATH; install it");
    }
    try {
      new Kubectl(/* context= */ "", /* namespace= */ "")
          .run(/* input= */ "", "get", "--raw", "/version");
      return Optional.empty();
    } catch (FaultNotInjected e) {
      return Optional.of(e.getMessage() + "; choose a cluster with kubectl config use-context");
    }
  }

  public static Kubectl current() {
    CommandResult result =
        LocalProgram.of("kubectl", "config", "current-context")
            .runWithoutWarnings(COMMAND_TIMEOUT, /* input= */ "");
    return new Kubectl(result.succeeded() ? result.output().strip() : "", /* namespace= */ "");
  }

  public Kubectl withNamespace(String newNamespace) {
    return new Kubectl(context, newNamespace);
  }

  public LocalProgram program(String... arguments) {
    return LocalProgram.of("kubectl")
        .withArguments(context.isEmpty() ? List.of() : List.of("--context", context))
        .withArguments(namespace.isEmpty() ? List.of() : List.of("--namespace", namespace))
        .withArguments(arguments)
        .detached();
  }

  /**
   * Runs a command, and returns its output without warnings, such as those of credential plugins.
   *
   * @throws FaultNotInjected if the command fails, even if it injects no fault
   */
  public String run(String input, String... arguments) throws FaultNotInjected {
    CommandResult result = program(arguments).runWithoutWarnings(COMMAND_TIMEOUT, input);
    if (!result.succeeded()) {
      String lastLine =
          result
              .output()
              .strip()
              .lines()
              .reduce((earlier, later) -> later)
              .orElse("no answer within " + COMMAND_TIMEOUT.toSeconds() + " s");
      throw new FaultNotInjected("kubectl " + arguments[0] + ": " + lastLine);
    }
    return result.output();
  }

  /** The objects that {@code kubectl get} lists. */
  public List<JsonNode> list(String kind, String selector) throws FaultNotInjected {
    String output = run(/* input= */ "", "get", kind, "--selector=" + selector, "--output=json");
    try {

      return JsonTrees.parse(output).path("items").valueStream().toList();
    } catch (JacksonException e) {
      throw new FaultNotInjected("kubectl get " + kind + " has printed no JSON", e);
    }
  }

  /** A manifest with only its apiVersion and kind. */
  static ObjectNode newManifest(String apiVersion, String kind) {
    return JsonTrees.newObject().put("apiVersion", apiVersion).put("kind", kind);
  }

  /** Creates the objects in list order. */
  public String create(List<?> objects, String... options) throws FaultNotInjected {
    return run(
        JsonTrees.toTree(newManifest("v1", "List").putPOJO("items", objects)).toString(),
        Stream.concat(Stream.of("create", "--validate=false", "--filename=-"), Stream.of(options))
            .toArray(String[]::new));
  }
}
