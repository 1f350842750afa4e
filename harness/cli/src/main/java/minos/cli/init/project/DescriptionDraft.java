package minos.cli.init.project;

import static minos.cli.init.project.DescriptionText.OPEN_QUESTION_PREFIX;
import static minos.cli.init.project.DescriptionText.quoted;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.store.compose.ComposeFile;
import minos.store.compose.ComposeService;
import minos.text.TextFiles;
import minos.yaml.MalformedYamlException;

/**
 * Drafts a {@code minos.yaml} from a project's compose file or Dockerfile. What only the user can
 * know becomes an open question in a comment.
 */
public final class DescriptionDraft {
  /** The built-in clients of Minos, keyed by the default port of their stores. */
  public static final Map<String, String> CLIENTS_BY_PORT =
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
   * Returns the drafted description.
   *
   * @param warn receives a warning if the compose file is unusable
   */
  public static String generate(Path folder, Consumer<String> warn) throws IOException {
    DescriptionDraft draft = new DescriptionDraft(folder);
    Path dockerfile = folder.resolve(DockerfileFacts.FILE_NAME);
    Optional<ComposeCluster> compose = Optional.empty();
    try {
      // If the compose file starts only one server, a Dockerfile takes precedence.
      compose =
          ComposeCluster.readFrom(folder)
              .filter(it -> it.hasSeveralServers() || !Files.isRegularFile(dockerfile));
    } catch (MalformedYamlException | TextFiles.EncodingException e) {
      warn.accept("the compose file is not used: " + e.getMessage());
    }
    Optional<String> port = compose.flatMap(it -> it.clientFacingGroup().clientPort());
    if (compose.isPresent()) {
      draft.writeServices(compose.get());
    } else if (Files.isRegularFile(dockerfile)) {
      DockerfileFacts facts =
          DockerfileFacts.of(Files.readString(dockerfile, StandardCharsets.ISO_8859_1));
      port = facts.ports().stream().findFirst();
      draft.writeContainer(facts, port);
    } else {
      draft.text.line(
          "command: ./store --port {client} --data {data}",
          OPEN_QUESTION_PREFIX + "what starts one server?");
      draft.text.line("ports: [client]");
    }
    port.map(CLIENTS_BY_PORT::get)
        .ifPresentOrElse(
            client -> draft.text.line("client: " + client, "by its usual port"),
            () -> writeExampleRequests(draft.text));
    return draft.text.toString();
  }

  /**
   * Writes the role of each compose service. Commands, environment and addresses stay in the
   * compose file.
   */
  private void writeServices(ComposeCluster compose) {
    text.line("compose: " + compose.file(), "starts its services as they are");
    if (!compose.ignoredSettings().isEmpty()) {
      text.line("# Not applied: " + String.join(", ", compose.ignoredSettings()));
    }
    ServiceGroup clientFacingGroup = compose.clientFacingGroup();
    if (compose.groups().size() == 1) {
      text.line("nodes: " + names(clientFacingGroup), "the services that are its nodes");
      writePort(/* indent= */ "", clientFacingGroup, /* servesClients= */ true);
      return;
    }
    text.line("roles:", "guessed from the names and images of the services");
    for (ServiceGroup group : compose.groups()) {
      text.line(
          "  " + quoted(group.name()) + ":",
          group.containerCount() + (group.containerCount() == 1 ? " container" : " containers"));
      text.line("    nodes: " + names(group));
      switch (group.kind()) {
        case JOB -> text.line("    once: true", "guessed: it ends when it has done its work");
        case HELPER ->
            text.line("    faults: none", "guessed: a helper, which is started but never hit");
        case GATEWAY, SERVER, COORDINATOR ->
            writePort(
                /* indent= */ "    ", group, /* servesClients= */ group.equals(clientFacingGroup));
      }
    }
    text.line(
        "clients: " + quoted(clientFacingGroup.name()), "guessed: the role that clients talk to");
  }

  private static String names(ServiceGroup group) {
    return group.services().stream()
        .map(ComposeService::name)
        .collect(Collectors.joining(", ", "[", "]"));
  }

  /**
   * Writes a role's client port. Omits it if it is the service's first port, which Minos uses by
   * default.
   */
  private void writePort(String indent, ServiceGroup group, boolean servesClients) {
    Optional<String> port = group.clientPort();
    Optional<String> firstPort = group.declaredPorts().stream().findFirst();
    boolean needsNoPort = firstPort.isEmpty() && !servesClients;
    boolean usesFirstPort = firstPort.isPresent() && port.equals(firstPort);
    if (needsNoPort || usesFirstPort) {
      return;
    }
    text.line(
        indent + "ports: [{client: " + port.orElse("8080") + "}]",
        port.isPresent()
            ? "guessed: the usual port of this store"
            : OPEN_QUESTION_PREFIX + "which port is for clients?");
  }

  private void writeContainer(DockerfileFacts dockerfile, Optional<String> port) {
    text.line("build: .", "each server is a container from " + DockerfileFacts.FILE_NAME);
    if (!dockerfile.startsServer()) {
      text.line(
          "command: ./store",
          OPEN_QUESTION_PREFIX + "what starts one server? The image starts nothing");
    }
    text.line(
        "ports: [{client: " + port.orElse("8080") + "}]",
        port.isPresent()
            ? "the first that it exposes"
            : OPEN_QUESTION_PREFIX + "which port is for clients?");
    text.line("member: '{address}:{client}'");
    text.line(
        "# environment: {PEERS: '{others}'}",
        OPEN_QUESTION_PREFIX + "how does a server learn its peers?");
    if (!dockerfile.hasVolume()) {
      text.line(
          "# data: [/var/lib/store]",
          OPEN_QUESTION_PREFIX + "where is the data? Faults of disks need that");
    }
  }

  /** Writes example read and write requests, marked as open questions. */
  public static void writeExampleRequests(DescriptionText text) {
    text.line("read:", OPEN_QUESTION_PREFIX + "which request reads a key?");
    text.line("  http: GET http://{address}:{client}/{key}");
    text.line("  absent: 404");
    text.line("write:", OPEN_QUESTION_PREFIX + "which request writes one?");
    text.line("  http: PUT http://{address}:{client}/{key}");
    text.line("  body: '{value}'");
  }

  /**
   * The cluster that the compose file of a project starts.
   *
   * @param groups the groups of services; at least one is a target of faults
   * @param ignoredSettings the compose settings that Minos does not apply
   */
  private record ComposeCluster(
      String file, List<ServiceGroup> groups, List<String> ignoredSettings) {

    /**
     * Reads the first compose file of a folder; empty if there is none, or if it starts no server.
     */
    static Optional<ComposeCluster> readFrom(Path folder)
        throws IOException, MalformedYamlException {
      for (String name : ComposeFile.STANDARD_FILE_NAMES) {
        if (Files.isRegularFile(folder.resolve(name))) {
          ComposeFile compose = ComposeFile.read(folder.resolve(name), Map.of());
          List<String> ignoredSettings =
              compose.ignoredFeatures(compose.startedServices(/* extraProfiles= */ List.of()));
          List<ServiceGroup> groups = ServiceGroup.of(compose);
          return groups.stream().anyMatch(ServiceGroup::isFaultTarget)
              ? Optional.of(new ComposeCluster(name, groups, ignoredSettings))
              : Optional.empty();
        }
      }
      return Optional.empty();
    }

    /** The group that clients most likely talk to: by kind (gateways first), then the largest. */
    ServiceGroup clientFacingGroup() {
      return Collections.min(
          groups,
          Comparator.comparing(ServiceGroup::kind)
              .thenComparingInt(group -> -group.containerCount()));
    }

    boolean hasSeveralServers() {
      int serverCount =
          groups.stream()
              .filter(ServiceGroup::isFaultTarget)
              .mapToInt(ServiceGroup::containerCount)
              .sum();
      return serverCount > 1;
    }
  }

  /**
   * Server facts extracted from a Dockerfile's last stage.
   *
   * @param ports the exposed TCP ports
   * @param hasVolume whether there is a VOLUME
   * @param startsServer whether there is a CMD or ENTRYPOINT
   */
  private record DockerfileFacts(List<String> ports, boolean hasVolume, boolean startsServer) {
    static final String FILE_NAME = "Dockerfile";

    private static final Pattern INSTRUCTION =
        Pattern.compile("\\s*(?<keyword>[A-Za-z]+)\\s+(?<arguments>.*)");

    /** Matches {@code $PORT} or {@code ${PORT:-8080}}; the groups are the name and the default. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)(?::-([^}]*))?\\}?");

    static DockerfileFacts of(String dockerfile) {
      List<String> ports = new ArrayList<>();
      boolean hasVolume = false;
      boolean startsServer = false;
      for (String line : dockerfile.lines().toList()) {
        Matcher instruction = INSTRUCTION.matcher(line);
        if (!instruction.matches()) {
          continue;
        }

        switch (instruction.group("keyword").toUpperCase(Locale.ROOT)) {
          case "FROM" -> {
            ports.clear();
            hasVolume = false;
            startsServer = false;
          }
          case "EXPOSE" -> ports.addAll(tcpPorts(instruction.group("arguments"), dockerfile));
          case "VOLUME" -> hasVolume = true;
          case "CMD", "ENTRYPOINT" -> startsServer = true;
          default -> {}
        }
      }
      return new DockerfileFacts(List.copyOf(ports), hasVolume, startsServer);
    }

    /** Returns the TCP port numbers in a string such as {@code 8080/tcp ${PORT}}. */
    private static List<String> tcpPorts(String exposeArguments, String dockerfile) {
      return List.of(exposeArguments.split("\\s+")).stream()
          .filter(word -> !word.endsWith("/udp"))
          .map(word -> expandVariable(word.replace("/tcp", ""), dockerfile))
          .filter(word -> word.matches("\\d{1,5}"))
          .toList();
    }

    /** Expands a variable reference using ENV or ARG; returns other tokens unchanged. */
    private static String expandVariable(String word, String dockerfile) {
      Matcher variable = VARIABLE.matcher(word);
      if (!variable.matches()) {
        return word;
      }
      // Matches ENV PORT=8080 or ARG PORT="8080".
      Matcher definition =
          Pattern.compile("(?m)^\\s*(?:ENV|ARG)\\s.*?\\b" + variable.group(1) + "[= ]\"?(\\d+)")
              .matcher(dockerfile);
      // Without a default this is "null", which the caller drops like any other non-number.
      String defaultValue = String.valueOf(variable.group(2));
      return definition.find() ? definition.group(1) : defaultValue;
    }
  }
}
