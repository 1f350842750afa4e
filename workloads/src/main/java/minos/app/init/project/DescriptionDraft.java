package minos.app.init.project;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import minos.store.compose.ComposeService;

/**
 * Writes a first description of a store: values that were found in its project, each with the
 * place, and commented examples for everything else.
 */
public final class DescriptionDraft {
  private static final int COMMENT_COLUMN = 40;

  /** Clients that Minos brings, by the usual port of their stores. */
  private static final Map<String, String> CLIENTS =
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

  private final StoreProject project;
  private final StringBuilder text = new StringBuilder();

  private DescriptionDraft(StoreProject project) {
    this.project = project;
  }

  /** Returns the content of the file. */
  public static String of(StoreProject project) {
    DescriptionDraft draft = new DescriptionDraft(project);
    draft.line("# How Minos starts the servers of this store, and how it reads and writes there.");
    draft.line("# Test it: minos try. Every key: docs/reference/store-descriptions.md of Minos.");
    draft.line("name: " + quoted(project.name()));
    draft.line("");
    if (project.compose().isPresent()) {
      draft.services(project.compose().get());
    } else {
      draft.server();
      draft.addresses();
    }
    Optional<ProjectFileMatch> port = draft.containerPort();
    String client = port.map(it -> CLIENTS.getOrDefault(it.text(), "")).orElse("");
    if (client.isEmpty()) {
      draft.requests();
    } else {
      draft.line("");
      draft.line("client: " + client, port.orElseThrow().place());
    }
    return draft.text.toString();
  }

  private void line(String line) {
    text.append(line).append('\n');
  }

  private void line(String line, String comment) {
    line(line + " ".repeat(Math.max(1, COMMENT_COLUMN - line.length())) + "# " + comment);
  }

  /**
   * Writes which services of a compose file have which role; their commands, environment and
   * addresses are in that file.
   */
  private void services(ComposeCluster compose) {
    line("compose: " + compose.file(), "starts its services as they are");
    if (!compose.ignored().isEmpty()) {
      line("# Not applied: " + String.join(", ", compose.ignored()));
    }
    ServiceGroup ofClients = compose.ofClients();
    if (compose.groups().size() == 1) {
      line("nodes: " + names(ofClients), "the services that are its nodes");
      port("", ofClients, true);
      return;
    }
    line("roles:", "guessed from the names and images of the services");
    for (ServiceGroup group : compose.groups()) {
      line(
          "  " + quoted(group.name()) + ":",
          group.containers() + (group.containers() == 1 ? " container" : " containers"));
      line("    nodes: " + names(group));
      switch (group.kind()) {
        case JOB -> line("    once: true", "guessed: it ends when it has done its work");
        case HELPER ->
            line("    faults: none", "guessed: a helper, which is started but never hit");
        case GATEWAY, SERVER, COORDINATOR -> port("    ", group, group.equals(ofClients));
      }
    }
    line("clients: " + quoted(ofClients.name()), "guessed: the role that clients talk to");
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
    line(
        indent + "ports: [{client: " + port.orElse("8080") + "}]",
        port.isPresent()
            ? "guessed: the usual port of this store"
            : "not found; write the port for clients");
  }

  private void server() {
    if (project.image().isPresent()) {
      container(project.image().get());
    } else {
      program();
    }
    List<ServerSetting> variables =
        project.source().settings().stream().filter(it -> !it.isOption()).toList();
    if (!variables.isEmpty()) {
      line("environment:");
      variables.forEach(it -> line("  %s: \"%s\"".formatted(it.name(), it.value()), it.place()));
    }
  }

  /**
   * Writes the command that starts a server, with all options in its source code, or with the usual
   * arguments if it reads them by position.
   */
  private void program() {
    Optional<StartCommand> start = project.start();
    Optional<ProjectFileMatch> arguments =
        project.source().arguments().filter(it -> options().isEmpty());
    String words = arguments.map(it -> " " + it.text()).orElse(options());
    line(
        "command: "
            + start.map(it -> it.command() + words).orElse("./store --port {client} --data {data}"),
        start
            .map(StartCommand::place)
            .orElse("not found; write the command that starts one server"));
    arguments.ifPresent(it ->
        line(
            "# The program reads its arguments by position, see "
                + it.place()
                + ": put them in that order."));
  }

  private void container(DockerfileFacts image) {
    line("build: .", "each server is a container from " + DockerfileFacts.NAME);
    String command = project.start().map(StartCommand::command).orElse("./store");
    if (image.startsServer()) {
      line("# command: " + command, "to run it without containers, too");
    } else {
      line("command: " + command, "since the image starts nothing itself");
    }
    if (!options().isEmpty()) {
      line("arguments:" + options());
    }
    if (!image.hasVolume() && !project.source().has(SettingPurpose.DATA)) {
      line(
          "# For power loss and full disks, the data must be on a volume: add VOLUME to the"
              + " Dockerfile.");
    }
  }

  private String options() {
    return project.source().settings().stream()
        .filter(ServerSetting::isOption)
        .map(it -> " " + it.name() + " " + it.value())
        .collect(Collectors.joining());
  }

  /** The port that the container has for clients. */
  private Optional<ProjectFileMatch> containerPort() {
    return project
        .compose()
        .flatMap(it -> it.ofClients().port().map(port -> new ProjectFileMatch(port, it.file())))
        .or(() -> project.image().flatMap(it -> it.ports().stream().findFirst()));
  }

  private void ports() {
    SourceFindings source = project.source();
    boolean choosesPort = source.has(SettingPurpose.CLIENT_PORT, SettingPurpose.LISTEN_ADDRESS);
    Optional<ProjectFileMatch> fixed = containerPort().or(source::port);
    String client =
        choosesPort || fixed.isEmpty() ? "client" : "{client: " + fixed.get().text() + "}";
    line(
        "ports: [" + client + (source.has(SettingPurpose.PEER_PORT) ? ", peer]" : "]"),
        client.equals("client") ? "Minos chooses free ports" : fixed.orElseThrow().place());
  }

  private void addresses() {
    ports();
    SourceFindings source = project.source();
    boolean hasPeerPort = source.has(SettingPurpose.PEER_PORT);
    String member = "member: \"{address}:{%s.link}\"".formatted(hasPeerPort ? "peer" : "client");
    if (source.hasPeers()) {
      line(member, "one server in the list of peers");
    } else {
      line("");
      line(
          "# Servers that replicate need the addresses of the others. Put {others} into the command"
              + " or");
      line("# the environment, such as PEERS: \"{others}\", and say how to write one address:");
      line("# " + member);
    }
  }

  private void requests() {
    SourceFindings source = project.source();
    String path = source.keys().map(ProjectFileMatch::text).orElse("/");
    String url = "http://{address}:{client}" + path + "{key}";
    String place =
        source.keys().map(ProjectFileMatch::place).orElse("not found; write the path of a key");
    String write = source.putsKeys() || source.keys().isEmpty() ? "PUT " : "POST ";
    line("");
    line("# Requests of clients. Keys and values are whole numbers.");
    line("read:");
    line("  http: GET " + url, place);
    line("  absent: 404", "response if the key does not exist");
    line("  # value: /value", "where the value is in a JSON response");
    line("write:");
    line("  http: " + write + url);
    line("  body: \"{value}\"", "such as '{\"value\": {value}}'");
    line("");
    line("# Compare-and-set finds bugs sooner, if the store has it:");
    line("# cas:");
    line("#   http: PUT " + url + "?old={old}");
    line("#   body: \"{new}\"");
    line("#   fail: 409", "response if the current value differs");
    line("");
    line("# Instead of http, a request can be a command: {command: \"./client get {key}\"}");
    line("# For faults such as kill-leader, a request that succeeds only on the leader:");
    line("# leads: {http: \"GET http://{address}:{client}/leader\"}");
  }

  private static String quoted(String name) {
    String plain =
        name.replaceAll("[^\\p{L}\\p{N} ._-]", "-").replaceFirst("^[^\\p{L}\\p{N}]+", "");
    return plain.matches("[\\p{L}][\\p{L}\\p{N} _-]*")
        ? plain
        : "\"" + (plain.isBlank() ? "store" : plain) + "\"";
  }
}
