package minos.cli.init.watch;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * For {@code minos init}: decides which of the paths that a server is given hold its data, and
 * which its configuration.
 */
final class ServerPaths {
  private static final String NON_CONFIG_FILES = ".*\\.(py|[cm]?js|ts|rb|go|java|sh|log)";
  private static final String HOST_OR_HEX_ID_OR_NUMBER = "localhost|\\d[\\da-f-]*\\b|\\d+";
  private static final int CONFIGURATION_BYTES_MAX = 1 << 17;
  private static final int DEPTH_MAX = 6;

  private final WatchedServer server;
  private final Path project;

  /** Files modified after this time count as written by the server. */
  private final Instant firstWriteTime;

  /**
   * Matches a word that may be a path, such as {@code ./data/n1} or {@code db}, but not in a URL.
   */
  private final Pattern pathPattern;

  /** The placeholder for each data path. */
  private final Map<Path, String> dataPlaceholders = new LinkedHashMap<>();

  ServerPaths(WatchedServer server, Path project, Instant firstWriteTime) {
    this.project = project;
    this.server = server;
    this.firstWriteTime = firstWriteTime;
    // Match the server's folder literally, since it may contain any characters.
    String folder = Pattern.quote(server.folder().toString());
    String wordStart = "(?<![\\w:/.{}-])";
    String path = "(?:" + folder + "|[\\w./])[\\w./-]*";
    String wordEnd = "(?![\\w./:=-])";
    this.pathPattern = Pattern.compile(wordStart + path + wordEnd);
  }

  /**
   * Finds the config files named in a string. A config file is a small text file that mentions one
   * of the server's ports.
   */
  List<String> configFiles(String text) {
    return pathPattern
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(this::isConfigFile)
        .distinct()
        .toList();
  }

  private boolean isConfigFile(String name) {
    File file = resolve(name).toFile();
    boolean isSmall = file.isFile() && file.length() < CONFIGURATION_BYTES_MAX;
    if (!isSmall || name.matches(NON_CONFIG_FILES)) {
      return false;
    }
    String content = content(name);
    return !content.contains("\0")
        && !content.startsWith("#!")
        && server.ports().stream().anyMatch(port -> WatchedPorts.mentions(content, port));
  }

  String content(String name) {
    return WatchedCluster.readOrEmpty(resolve(name));
  }

  /**
   * Rewrites data paths to use {@code {data}}, the placeholder for a node's data folder. A path is
   * data if the server wrote to it, or if no other server uses it.
   *
   * @param otherServersTexts the other servers' versions of {@code text}
   */
  String replaceDataPaths(String text, List<String> otherServersTexts) {
    return pathPattern
        .matcher(text)
        .replaceAll(match ->
            replacementFor(match.group(), text.substring(0, match.start()), otherServersTexts));
  }

  /**
   * Returns a placeholder if {@code name} is a data path, and otherwise the name itself.
   *
   * @param prefix the text before the name, such as {@code --dir=}
   */
  private String replacementFor(String name, String prefix, List<String> otherServersTexts) {
    // Redis changes its working directory to the --dir folder.
    boolean followsDirOption = prefix.matches("(?is).*dir\\W+");
    boolean isWorkingDirectory =
        followsDirOption && server.folder().endsWith(Path.of(name).normalize());
    Path path = isWorkingDirectory ? server.folder() : resolve(name);
    boolean isFolder = Files.isDirectory(path);
    boolean isValueOfIdOrNameOption =
        !Files.isRegularFile(path) && prefix.matches("(?is).*(id|name)\\W+");
    boolean hasSlashOrExtension = name.matches(".*(/.+|\\.[a-z]{2,4})");
    boolean isUsedByNoOtherServer =
        !otherServersTexts.isEmpty()
            && otherServersTexts.stream().noneMatch(other -> other.contains(name))
            && (isFolder || (hasSlashOrExtension && !Files.exists(path)));
    boolean containsServerFolder = server.folder().startsWith(path) && !isWorkingDirectory;
    boolean isData =
        !isValueOfIdOrNameOption
            && !isProgram(name)
            && !containsServerFolder
            && (isUsedByNoOtherServer || !filesWrittenUnder(path).isEmpty());
    if (!isData) {
      return Matcher.quoteReplacement(name);
    }
    return dataPlaceholders.computeIfAbsent(
        path, any -> isFolder && !hasDataFolder() ? "{data}" : unusedPlaceholder(path));
  }

  /** Keeps paths of the same name apart: {@code {data}/n1.db}, then {@code {data}/2-n1.db}. */
  private String unusedPlaceholder(Path path) {
    String placeholder = "{data}/" + path.getFileName();
    for (int number = 2; dataPlaceholders.containsValue(placeholder); number++) {
      placeholder = "{data}/" + number + "-" + path.getFileName();
    }
    return placeholder;
  }

  /**
   * Whether a name is the server's program. That path is relative to the project, even if the
   * server runs elsewhere.
   */
  private boolean isProgram(String name) {
    Path file = project.resolve(name);
    return Files.isRegularFile(file)
        && filesWrittenUnder(file).isEmpty()
        && !Files.exists(resolve(name));
  }

  /**
   * Copies the last server's data option to commands that lack {@code {data}}. The first server,
   * for example, often uses the default folder.
   */
  static List<String> withDataOption(List<String> commands) {
    String dataOptionRegex = " -[\\w.-]+[ =]\\{data}\\S*"; // such as " --dir={data}"
    // If the last command has no such option, the final ".*" matches, and the result is empty.
    String option = commands.getLast().replaceFirst("(?s).*(" + dataOptionRegex + ").*|.*", "$1");
    return commands.stream().map(it -> it.contains("{data}") ? it : it + option).toList();
  }

  /**
   * Whether the server has no data folder and writes to its working directory instead. If so,
   * records that directory as a data path.
   */
  boolean detectWorkingFolderData() {
    // Knowing single data files is not enough: others, such as snapshots, may appear next to them.
    if (!hasDataFolder()
        && filesWrittenUnder(server.folder()).stream().anyMatch(ServerPaths::isDataFile)) {
      dataPlaceholders.put(server.folder(), "{data}");
    }
    return dataPlaceholders.containsKey(server.folder());
  }

  private boolean hasDataFolder() {
    return dataPlaceholders.containsValue("{data}");
  }

  private static boolean isDataFile(Path file) {
    boolean isNamedLikeOutput = file.toString().matches(".*\\.(out|log)");
    return !isNamedLikeOutput || containsProbeValue(file);
  }

  /**
   * Converts a data file's path to a glob, such as {@code {data}/wal-*.log} for {@code
   * n1/wal-7.log}; empty if the file is not this server's data.
   */
  Optional<String> globFor(Path file) {
    return dataPlaceholders.entrySet().stream()
        .filter(root -> file.startsWith(root.getKey()))
        .map(root -> root.getValue() + file.toString().substring(root.getKey().toString().length()))
        .map(name -> name.replaceAll(HOST_OR_HEX_ID_OR_NUMBER, "*"))
        .findFirst();
  }

  Stream<Path> writtenFiles() {
    return dataPlaceholders.keySet().stream().flatMap(root -> filesWrittenUnder(root).stream());
  }

  /** Whether the first MiB of a file has the value that {@link RequestProbe} wrote to the store. */
  static boolean containsProbeValue(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(1 << 20), StandardCharsets.ISO_8859_1)
          .contains(RequestProbe.PROBE_VALUE);
    } catch (IOException e) {
      return false;
    }
  }

  private List<Path> filesWrittenUnder(Path path) {
    try (Stream<Path> files =
        Files.find(
            path,
            DEPTH_MAX,
            (file, attributes) ->
                attributes.isRegularFile()
                    && attributes.lastModifiedTime().toInstant().isAfter(firstWriteTime))) {
      return files.sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of(); // Expected, since most words of a command are not paths.
    }
  }

  private Path resolve(String name) {
    return server.folder().resolve(name).normalize();
  }
}
