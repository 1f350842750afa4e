package minos.cli;

import java.util.Map;
import java.util.Optional;

/**
 * Explains which dependency to add if a library is missing on the class path: builds may exclude
 * libraries that their tests do not need.
 */
public final class MissingLibraryMessage {
  /** The hint for each missing library, by class name prefix. */
  private static final Map<String, String> HINT_BY_PREFIX =
      Map.of(
          "org/testcontainers/", "containers need Testcontainers",
          "com/github/dockerjava/", "containers need Testcontainers",
          "org/snakeyaml/", "YAML files need snakeyaml-engine");

  private MissingLibraryMessage() {}

  /** Returns a one-line message; empty if the class belongs to no optional library. */
  public static Optional<String> explain(NoClassDefFoundError missing) {
    String name =
        String.valueOf(missing.getMessage()).replaceFirst("^Could not initialize class ", "");
    return HINT_BY_PREFIX.entrySet().stream()
        .filter(entry -> name.replace('.', '/').startsWith(entry.getKey()))
        .map(entry ->
            entry.getValue()
                + ", which is not on the class path; add the dependency minos:minos-harness, which"
                + " includes it")
        .findFirst();
  }
}
