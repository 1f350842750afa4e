package minos.store.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;
import minos.yaml.YamlParser;

/**
 * A file of Docker Compose.
 *
 * @param file its path, as the user gave it
 * @param services in the order of the file
 */
public record ComposeFile(String file, Map<String, ComposeService> services) {
  /**
   * @param path of the file; a file {@code .env} beside it may set variables
   * @throws MalformedYamlException with one line that names the mistake and its line
   */
  public static ComposeFile read(Path path) throws IOException, MalformedYamlException {
    String file = path.toString();
    Path folder = Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
    YamlNode tree =
        YamlParser.readWithAliases(file, Files.readString(path), "a compose file needs 'services'");
    YamlNode resolved = new ComposeVariables(file, variables(folder)).resolve(tree);
    YamlFields root = YamlFields.of(file, resolved, "the file", ComposeFile::unknown);
    if (root.parts("services").isEmpty()) {
      throw new MalformedYamlException(file, resolved.line(), "has no 'services'");
    }
    YamlFields all = root.parts("services").getFirst();
    Map<String, ComposeService> services = new LinkedHashMap<>();
    for (String name : all.mapping().keys().keySet()) {
      YamlFields service = all.parts(name).getFirst();
      services.put(name, new ComposeServiceParser(name, all.line(name), service, folder).parse());
    }
    return new ComposeFile(file, services);
  }

  private static String unknown(String key, Collection<String> known) {
    return "unknown key '%s'; known keys: %s".formatted(key, String.join(", ", known));
  }

  private static Map<String, String> variables(Path folder) throws IOException {
    Map<String, String> variables = new LinkedHashMap<>();
    Path defaults = folder.resolve(".env");
    if (Files.isRegularFile(defaults)) {
      variables.putAll(EnvironmentFile.read(defaults));
    }
    variables.putAll(System.getenv());
    return variables;
  }

  /**
   * The services that are most likely the nodes of a cluster: the largest group with the same
   * image. Empty if there are several such groups.
   */
  public List<String> likelyNodes() {
    Map<ComposeService.Image, List<String>> groups =
        services.values().stream()
            .collect(
                Collectors.groupingBy(
                    ComposeService::image,
                    LinkedHashMap::new,
                    Collectors.mapping(ComposeService::name, Collectors.toList())));
    int most = groups.values().stream().mapToInt(List::size).max().orElse(0);
    List<List<String>> largest =
        groups.values().stream().filter(group -> group.size() == most).toList();
    return largest.size() == 1 ? largest.getFirst() : List.of();
  }

  /** The names of all services, for messages. */
  public Set<String> names() {
    return services.keySet();
  }
}
