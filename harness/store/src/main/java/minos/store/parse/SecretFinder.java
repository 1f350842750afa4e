package minos.store.parse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.secret.Secret;
import minos.secret.SecretRules;
import minos.store.compose.ComposeService;
import minos.store.request.TextTemplate;
import minos.yaml.YamlNode;

/** Finds the secrets in the parts of a store description. */
final class SecretFinder {
  private static final String ENVIRONMENT = "environment";

  private SecretFinder() {}

  /**
   * The secrets of the file itself.
   *
   * @param text the raw file, whose comments also end up in the results
   * @param root the file with the values of its variables filled in
   */
  static List<Secret> inFile(String text, YamlNode root, Map<String, String> variables) {
    List<Secret> secrets = new ArrayList<>();
    search(/* section= */ "", /* key= */ "", root, secrets);
    text.lines()
        .filter(line -> line.contains("#"))
        .forEach(line -> secrets.addAll(SecretRules.in(line.substring(line.indexOf('#')))));
    variables.forEach((name, value) -> {
      secrets.addAll(inText(name, value));
      // In "--password {var.x}", only its use shows that x is a secret.
      if (secrets.stream()
          .anyMatch(it -> it.kind() == Secret.Kind.CREDENTIAL && it.value().equals(value))) {
        secrets.add(new Secret(name, value, Secret.Kind.CREDENTIAL));
      }
    });
    return secrets;
  }

  static List<Secret> inService(ComposeService service) {
    List<Secret> secrets = new ArrayList<>();
    service
        .program()
        .environment()
        .forEach((name, value) -> secrets.addAll(SecretRules.inEnvironment(name, value)));
    Stream.of(
            service.program().command().orElse(List.of()),
            service.program().entrypoint().orElse(List.of()),
            service.startup().healthCheck())
        .forEach(argv -> secrets.addAll(SecretRules.in(String.join(" ", argv))));
    return secrets;
  }

  /** The secrets in the value of a key, and those that it takes from the environment. */
  static List<Secret> inText(String key, String text) {
    List<Secret> secrets = new ArrayList<>(SecretRules.in(key, text));
    new TextTemplate(text)
        .environment()
        .forEach((name, value) -> secrets.addAll(SecretRules.inReference(name, value)));
    return secrets;
  }

  private static void search(String section, String key, YamlNode node, List<Secret> secrets) {
    switch (node) {
      case YamlNode.Scalar scalar -> {
        secrets.addAll(inText(key, scalar.text()));
        if (section.equals(ENVIRONMENT)) {
          secrets.addAll(SecretRules.inEnvironment(key, scalar.text()));
        }
      }
      case YamlNode.Sequence sequence -> {
        // A command may be a list, in which an option and its value are two elements.
        String previous = "";
        for (YamlNode element : sequence.elements()) {
          search(key, previous.startsWith("-") ? previous : "", element, secrets);
          previous = element instanceof YamlNode.Scalar scalar ? scalar.text() : "";
        }
      }
      // In "keep: {token: /root_token}", the value says where the token will be.
      case YamlNode.Mapping locators
          when key.equals(SetupParser.KEEP) && List.of("", SetupParser.KEY).contains(section) -> {}
      case YamlNode.Mapping mapping ->
          mapping.entries().forEach((name, entry) -> search(key, name, entry.value(), secrets));
    }
  }
}
