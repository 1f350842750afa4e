package minos.cli.init.watch;

import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.host.syscall.RecordedProgram;

/**
 * A listening process of the user's cluster.
 *
 * @param variables the environment variables that its start command has set, as in {@code
 *     PORT=8001}
 * @param folder its working directory
 * @param ports its listening ports, ordered so that the same index has the same purpose on all
 *     servers
 * @param recording empty if system calls could not be watched
 */
record WatchedServer(
    List<String> variables,
    List<String> commandLine,
    Path folder,
    List<Integer> ports,
    Optional<RecordedProgram> recording) {
  /** Matches {@code src/node.py}, but not an option or a class path: no leading "-", and no ":". */
  private static final String SCRIPT_OR_JAR = "[^-:][^:]*\\.(py|js|ts|jar|rb|go)";

  private static final String FOLDER_OR_DIGIT = ".*/|\\d";

  /**
   * Sorts likely peer ports (ports that other servers connect to) to the end. Uses the same order
   * for all servers, since the leader may have no inbound connections.
   */
  static List<WatchedServer> withPeerPortsLast(
      List<WatchedServer> servers, Set<Integer> connectedPorts) {
    List<Integer> peerPortIndexes =
        servers.stream().flatMap(it -> connectedPorts.stream().map(it.ports::indexOf)).toList();
    return servers.stream().map(it -> it.withPortsLast(peerPortIndexes)).toList();
  }

  private WatchedServer withPortsLast(List<Integer> peerPortIndexes) {
    Comparator<Integer> peerPortsLast =
        Comparator.comparing(port -> peerPortIndexes.contains(ports.indexOf(port)));
    return new WatchedServer(
        variables, commandLine, folder, ports.stream().sorted(peerPortsLast).toList(), recording);
  }

  /**
   * Compares program names without their digits: {@code node1.py} and {@code node2.py} are the same
   * program, while a router and its shards are not.
   */
  boolean runsSameProgramAs(WatchedServer other) {
    return program().equals(other.program());
  }

  /** Whether both run the same program, with as many ports. */
  boolean isLike(WatchedServer other) {
    return runsSameProgramAs(other) && ports.size() == other.ports.size();
  }

  /** Whether its installed launcher has also started the other, such as Erlang's port mapper. */
  boolean launcherStarts(WatchedServer other, Path project) {
    return !equals(other)
        && recording.stream()
            .flatMap(own -> {
              List<RecordedProgram> chain = own.execChain();
              return ServerCommand.installedLauncher(own, project).stream()
                  .flatMap(launcher -> chain.subList(0, chain.indexOf(launcher) + 1).stream());
            })
            .anyMatch(it -> other.recording.filter(own -> own.descendsFrom(it)).isPresent());
  }

  boolean hasConnectedTo(WatchedServer other) {
    return !equals(other)
        && recording.stream()
            .flatMap(it -> it.connectedPorts().stream())
            .anyMatch(other.ports::contains);
  }

  /** Whether its command, or a file that it has read, has a port of another server. */
  boolean knowsOf(WatchedServer other) {
    String settings = variables + " " + commandLine + " " + settingsRead();
    return !equals(other)
        && other.ports.stream().anyMatch(port -> WatchedPorts.mentions(settings, port));
  }

  /** The texts of the files that it is given, and of the configuration files that it has read. */
  List<String> settingsRead() {
    Stream<String> named =
        commandLine.stream()
            .map(it -> it.replaceFirst("^-[^=]*=", ""))
            .map(it -> new File(it.startsWith("/") ? it : folder + "/" + it))
            .filter(it -> it.isFile() && ConfigFiles.mayBeConfig(it.toPath()))
            .map(it -> WatchedCluster.readOrEmpty(it.toPath()));
    Stream<String> read =
        textsRead().entrySet().stream()
            .filter(it -> ConfigFiles.hasConfigName(it.getKey()))
            .map(Map.Entry::getValue);
    return Stream.concat(named, read).toList();
  }

  Map<Path, String> textsRead() {
    return recording.map(RecordedProgram::textsRead).orElse(Map.of());
  }

  /** The name of the script, the jar or else the executable, without its folder and digits. */
  private String program() {
    String file =
        commandLine.stream()
            .filter(word -> word.matches(SCRIPT_OR_JAR))
            .findFirst()
            .orElse(commandLine.getFirst());
    return file.replaceAll(FOLDER_OR_DIGIT, "");
  }
}
