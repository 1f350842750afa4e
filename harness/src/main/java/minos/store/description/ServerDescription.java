package minos.store.description;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minos.host.cluster.FileGlob;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.ServerPort;
import minos.local.LocalProgram;
import minos.store.request.Placeholders;
import minos.store.request.StoreCommandFactory;
import minos.store.request.TextTemplate;

/**
 * Describes how to start the servers of a store.
 *
 * @param member how the command line names another server
 * @param startLimit how long a server may take to start
 * @param restarts whether to restart a server that exits by itself
 */
public record ServerDescription(
    Program program,
    List<ServerPort> ports,
    Optional<TextTemplate> member,
    ServerFiles files,
    Duration startLimit,
    boolean restarts) {

  /**
   * @param folder working directory of commands
   * @param arguments further words of the command; in a container they follow its entry point
   * @param environment environment variables of a server, in addition to those of Minos
   */
  public record Program(
      Path folder,
      List<TextTemplate> command,
      List<TextTemplate> arguments,
      Map<String, TextTemplate> environment) {}

  /** Whether Minos relays the connections between the servers. */
  public boolean hasLinks() {
    return member
            .map(it -> it.placeholders().stream().anyMatch(ServerDescription::isLink))
            .orElse(false)
        || texts().stream()
            .flatMap(it -> it.placeholders().stream())
            .anyMatch(ServerDescription::isLink);
  }

  private static boolean isLink(String placeholder) {
    return placeholder.endsWith(Placeholders.LINK);
  }

  /** Whether the command line of a server names the other servers. */
  boolean hasPeers() {
    return texts().stream()
        .flatMap(text -> text.placeholders().stream())
        .anyMatch(place ->
            place.startsWith(Placeholders.MEMBERS) || place.startsWith(Placeholders.OTHERS));
  }

  private List<TextTemplate> texts() {
    List<TextTemplate> texts = new ArrayList<>(program.command);
    texts.addAll(program.arguments);
    texts.addAll(program.environment.values());
    return texts;
  }

  /**
   * Returns the command that starts a server on this machine.
   *
   * @param all all servers of the cluster, in order
   */
  public LocalProgram command(ServerLocation server, List<ServerLocation> all) {
    LocalProgram described = commandInContainer(server, all);
    return StoreCommandFactory.of(described.words(), program.folder, described.environment());
  }

  /** The same command for a container, which has programs of its own. */
  public LocalProgram commandInContainer(ServerLocation server, List<ServerLocation> all) {
    List<String> words = new ArrayList<>(filled(program.command, server, all));
    words.addAll(arguments(server, all));
    Map<String, String> values = values(server, groups(server, all));
    Map<String, String> variables = new TreeMap<>();
    program.environment.forEach((name, text) -> variables.put(name, text.fill(values)));
    return new LocalProgram(words, program.folder, variables);
  }

  /** The additional arguments of a server's command. */
  public List<String> arguments(ServerLocation server, List<ServerLocation> all) {
    return filled(program.arguments, server, all);
  }

  /** What {@code {members}} and {@code {others}} stand for. */
  private Map<String, List<String>> groups(ServerLocation server, List<ServerLocation> all) {
    return Map.of(
        Placeholders.MEMBERS,
        members(all),
        Placeholders.OTHERS,
        members(all.stream().filter(other -> !other.equals(server)).toList()));
  }

  private static Map<String, String> values(
      ServerLocation server, Map<String, List<String>> groups) {
    Map<String, String> values = Placeholders.values(server);
    groups.forEach((name, texts) -> values.put(name, String.join(",", texts)));
    return values;
  }

  private List<String> filled(
      List<TextTemplate> templates, ServerLocation server, List<ServerLocation> all) {
    Map<String, List<String>> groups = groups(server, all);
    Map<String, String> values = values(server, groups);
    List<String> words = new ArrayList<>();
    for (TextTemplate word : templates) {
      Optional<String> group =
          groups.keySet().stream()
              .filter(name -> word.text().equals("{" + name + Placeholders.APART + "}"))
              .findFirst();
      if (group.isPresent()) {
        words.addAll(groups.getOrDefault(group.get(), List.of()));
      } else {
        words.add(word.fill(values));
      }
    }
    return words;
  }

  /** The log files of a server; relative paths refer to the folder of the description. */
  public List<FileGlob> logs(ServerLocation server) {
    return files.logs().stream()
        .map(path -> program.folder.resolve(path.fill(Placeholders.values(server))).toString())
        .map(FileGlob::new)
        .toList();
  }

  /**
   * The name that other servers use for this server; its address if the description does not define
   * one.
   */
  public String member(ServerLocation server) {
    return member.map(it -> it.fill(Placeholders.values(server))).orElse(server.address());
  }

  /** The names of some servers, as other servers need them. */
  public List<String> members(List<ServerLocation> servers) {
    return member.stream()
        .flatMap(it -> servers.stream().map(server -> it.fill(Placeholders.values(server))))
        .toList();
  }
}
