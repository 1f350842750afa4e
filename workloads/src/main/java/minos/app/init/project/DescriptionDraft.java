package minos.app.init.project;

import static minos.app.init.project.DescriptionText.OPEN;
import static minos.app.init.project.DescriptionText.quoted;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import minos.store.compose.ComposeService;
import minos.text.TextFiles;
import minos.yaml.MalformedYamlException;

/**
 * Writes a description from the compose file or the Dockerfile of a project, and leaves open what
 * they do not show.
 */
public final class DescriptionDraft {
  /** Clients that Minos brings, by the usual port of their stores. */
  public static final Map<String, String> CLIENTS =
      Map.of(
          "6379",
          "{redis: \"{address}:{client}\"}",
          "2379",
          "{etcd: \"http://{address}:{client}\"}",
          "5432",
          "{jdbc: \"jdbc:postgresql://{address}:{client}/postgres\", user: postgres}",
          "26257",
          "{jdbc: \"jdbc:postgresql://{address}:{client}/defaultdb\", user: root}",
          "3306",
          "{jdbc: \"jdbc:mysql://{address}:{client}/mysql\", user: root}");

  private final DescriptionText text;

  private DescriptionDraft(Path folder) {
    this.text = new DescriptionText(folder);
  }

  /**
   * Returns the content of the file.
   *
   * @param warn receives why a compose file cannot be used
   */
  public static String of(Path folder, Consumer<String> warn) throws IOException {
    DescriptionDraft draft = new DescriptionDraft(folder);
    Path image = folder.resolve(DockerfileFacts.NAME);
    Optional<ComposeCluster> compose = Optional.empty();
    try {
      compose =
          ComposeCluster.in(folder).filter(it -> it.isCluster() || !Files.isRegularFile(image));
    } catch (MalformedYamlException | TextFiles.EncodingException e) {
      warn.accept("the compose file is not used: " + e.getMessage());
    }
    Optional<String> port = compose.flatMap(it -> it.ofClients().port());
    if (compose.isPresent()) {
      draft.services(compose.get());
    } else if (Files.isRegularFile(image)) {
      DockerfileFacts facts =
          DockerfileFacts.of(Files.readString(image, StandardCharsets.ISO_8859_1));
      port = facts.ports().stream().findFirst();
      draft.container(facts, port);
    } else {
      draft.text.line(
          "command: ./store --port {client} --data {data}", OPEN + "what starts one server?");
      draft.text.line("ports: [client]");
    }
    port.map(CLIENTS::get)
        .ifPresentOrElse(
            client -> draft.text.line("client: " + client, "by its usual port"),
            () -> openRequests(draft.text));
    return draft.text.toString();
  }

  /**
   * Writes which services of a compose file have which role; their commands, environment and
   * addresses are in that file.
   */
  private void services(ComposeCluster compose) {
    text.line("compose: " + compose.file(), "starts its services as they are");
    if (!compose.ignored().isEmpty()) {
      text.line("# Not applied: " + String.join(", ", compose.ignored()));
    }
    ServiceGroup ofClients = compose.ofClients();
    if (compose.groups().size() == 1) {
      text.line("nodes: " + names(ofClients), "the services that are its nodes");
      port("", ofClients, true);
      return;
    }
    text.line("roles:", "guessed from the names and images of the services");
    for (ServiceGroup group : compose.groups()) {
      text.line(
          "  " + quoted(group.name()) + ":",
          group.containers() + (group.containers() == 1 ? " container" : " containers"));
      text.line("    nodes: " + names(group));
      switch (group.kind()) {
        case JOB -> text.line("    once: true", "guessed: it ends when it has done its work");
        case HELPER ->
            text.line("    faults: none", "guessed: a helper, which is started but never hit");
        case GATEWAY, SERVER, COORDINATOR -> port("    ", group, group.equals(ofClients));
      }
    }
    text.line("clients: " + quoted(ofClients.name()), "guessed: the role that clients talk to");
  }

  private static String names(ServiceGroup group) {
    return group.services().stream()
        .map(ComposeService::name)
        .collect(Collectors.joining(", ", "[", "]"));
  }

  /** Writes the port of a role, unless it is the first one of its service. */
  private void port(String indent, ServiceGroup group, boolean isNeeded) {
    Optional<String> port = group.port();
    if (group.writtenPorts().isEmpty()
        ? !isNeeded
        : port.equals(group.writtenPorts().stream().findFirst())) {
      return;
    }
    text.line(
        indent + "ports: [{client: " + port.orElse("8080") + "}]",
        port.isPresent()
            ? "guessed: the usual port of this store"
            : OPEN + "which port is for clients?");
  }

  private void container(DockerfileFacts image, Optional<String> port) {
    text.line("build: .", "each server is a container from " + DockerfileFacts.NAME);
    if (!image.startsServer()) {
      text.line("command: ./store", OPEN + "what starts one server? The image starts nothing");
    }
    text.line(
        "ports: [{client: " + port.orElse("8080") + "}]",
        port.isPresent() ? "the first that it exposes" : OPEN + "which port is for clients?");
    text.line("member: '{address}:{client}'");
    text.line("# environment: {PEERS: '{others}'}", OPEN + "how does a server learn its peers?");
    if (!image.hasVolume()) {
      text.line("# data: [/var/lib/store]", OPEN + "where is the data? Faults of disks need that");
    }
  }

  /** Writes requests as an example. */
  public static void openRequests(DescriptionText text) {
    text.line("read:", OPEN + "which request reads a key?");
    text.line("  http: GET http://{address}:{client}/{key}");
    text.line("  absent: 404");
    text.line("write:", OPEN + "which request writes one?");
    text.line("  http: PUT http://{address}:{client}/{key}");
    text.line("  body: '{value}'");
  }
}
