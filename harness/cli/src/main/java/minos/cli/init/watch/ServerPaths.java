package minos.cli.init.watch;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * For {@code minos init}: decides which of the paths that a server is given hold its data, and
 * where they will be in {@code {data}}.
 */
final class ServerPaths {
  private static final String HOST_OR_HEX_ID_OR_NUMBER = "localhost|\\d[\\da-f-]*\\b|\\d+";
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

  /** The paths that the words of a text would name. */
  List<Path> pathsIn(String text) {
    return pathPattern.matcher(text).results().map(it -> resolve(it.group())).distinct().toList();
  }

  /** Whether the server has written to a path, which is not its working directory or above it. */
  boolean holdsData(Path path) {
    return !server.folder().startsWith(path) && !filesWrittenUnder(path).isEmpty();
  }

  /** Gives a path its place: {@code {data}} itself, or else this name in it. */
  void move(Path path, boolean isDataFolder, String name) {
    if (placeholderFor(path).isEmpty()) {
      dataPlaceholders.put(
          path, isDataFolder && !hasDataFolder() ? "{data}" : unusedPlaceholder(name));
    }
  }

  /** Where a file will be in a run; empty if it stays where it is. */
  Optional<String> placeholderFor(Path file) {
    return dataPlaceholders.keySet().stream()
        .filter(file::startsWith)
        .max(Comparator.comparingInt(Path::getNameCount))
        .map(root ->
            dataPlaceholders.get(root) + file.toString().substring(root.toString().length()));
  }

  /**
   * Like {@link #placeholderFor}, except for the other files of a project in which the server runs.
   */
  Optional<String> placeholderOfNamed(Path file) {
    boolean isNamed =
        dataPlaceholders.keySet().stream()
            .anyMatch(root -> file.startsWith(root) && !root.equals(project));
    return isNamed ? placeholderFor(file) : Optional.empty();
  }

  /** The folders that the server is given within {@code {data}}; it may expect them to exist. */
  List<String> nestedFolders() {
    return dataPlaceholders.entrySet().stream()
        .filter(it -> Files.isDirectory(it.getKey()))
        .map(Map.Entry::getValue)
        .filter(it -> !it.equals("{data}") && !it.equals("{data}/" + ConfigFiles.FOLDER))
        .toList();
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
    if (dataPlaceholders.containsKey(path) && !path.equals(server.folder())) {
      return Matcher.quoteReplacement(dataPlaceholders.get(path));
    }
    boolean isFolder = Files.isDirectory(path);
    boolean isValueOfIdOrNameOption =
        !Files.isRegularFile(path) && prefix.matches("(?is).*(id|name)\\W+");
    // Redis takes no folder in its "dbfilename".
    boolean hasSlashOrExtension =
        name.matches(prefix.matches("(?is).*\\wfilename\\W+") ? ".*/.+" : ".*(/.+|\\.[a-z]{2,4})");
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
    move(path, isFolder, String.valueOf(path.getFileName()));
    String placeholder = placeholderFor(path).orElseThrow();
    dataPlaceholders.put(path, placeholder);
    return Matcher.quoteReplacement(placeholder);
  }

  /** Keeps paths of the same name apart: {@code {data}/n1.db}, then {@code {data}/2-n1.db}. */
  private String unusedPlaceholder(String name) {
    String placeholder = "{data}/" + name;
    for (int number = 2; dataPlaceholders.containsValue(placeholder); number++) {
      placeholder = "{data}/" + number + "-" + name;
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
        && server.recording().map(it -> it.hasWrittenIn(server.folder())).orElse(true)
        && filesWrittenUnder(server.folder()).stream().anyMatch(ServerPaths::isDataFile)) {
      moveWorkingFolder();
    }
    return dataPlaceholders.containsKey(server.folder());
  }

  void moveWorkingFolder() {
    dataPlaceholders.put(server.folder(), "{data}");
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
    return placeholderFor(file).map(name -> name.replaceAll(HOST_OR_HEX_ID_OR_NUMBER, "*"));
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
