package minos.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.json.JsonTrees;
import minos.local.CommandResult;
import minos.local.LocalProgram;

/**
 * The kubectl of the user, for one namespace.
 *
 * @param context fixed when a run begins, since the user may switch to another; empty in a pod
 * @param namespace empty for that of the context
 */
public record Kubectl(String context, String namespace) {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  /** Why it cannot be used, in one line; empty if its cluster answers. */
  public static Optional<String> unavailable() {
    if (LocalProgram.find("kubectl").isEmpty()) {
      return Optional.of("there is no kubectl on the PATH; install it");
    }
    try {
      new Kubectl("", "").run("", "get", "--raw", "/version");
      return Optional.empty();
    } catch (FaultNotInjected e) {
      return Optional.of(e.getMessage() + "; choose a cluster with kubectl config use-context");
    }
  }

  public static Kubectl current() {
    CommandResult named = LocalProgram.of("kubectl", "config", "current-context").run(LIMIT);
    return new Kubectl(named.succeeded() ? named.output().strip() : "", "");
  }

  public Kubectl in(String other) {
    return new Kubectl(context, other);
  }

  public LocalProgram program(String... words) {
    return LocalProgram.of("kubectl")
        .and(context.isEmpty() ? List.of() : List.of("--context", context))
        .and(namespace.isEmpty() ? List.of() : List.of("--namespace", namespace))
        .and(words)
        .detached();
  }

  /** Runs a command that must succeed, and returns its output with its warnings. */
  public String run(String input, String... words) throws FaultNotInjected {
    CommandResult result = program(words).run(LIMIT, input);
    if (!result.succeeded()) {
      String said =
          result
              .output()
              .strip()
              .lines()
              .reduce((first, second) -> second)
              .orElse("no answer within " + LIMIT.toSeconds() + " s");
      throw new FaultNotInjected("kubectl " + words[0] + ": " + said);
    }
    return result.output();
  }

  /** The objects that {@code kubectl get} lists. */
  public List<JsonNode> list(String kind, String selector) throws FaultNotInjected {
    String printed = run("", "get", kind, "--selector=" + selector, "--output=json");
    try {
      // Warnings precede it.
      return JsonTrees.parse(printed.substring(Math.max(0, printed.indexOf("{\n"))))
          .path("items")
          .valueStream()
          .toList();
    } catch (JsonProcessingException e) {
      throw new FaultNotInjected("kubectl get " + kind + " has printed no JSON", e);
    }
  }

  /** An object for {@link #create}, with only its type so far. */
  static ObjectNode object(String apiVersion, String kind) {
    return JsonTrees.object().put("apiVersion", apiVersion).put("kind", kind);
  }

  /** Creates objects in their order. */
  public String create(List<?> objects, String... options) throws FaultNotInjected {
    return run(
        JsonTrees.tree(object("v1", "List").putPOJO("items", objects)).toString(),
        Stream.concat(Stream.of("create", "--validate=false", "--filename=-"), Stream.of(options))
            .toArray(String[]::new));
  }
}
