package minos.results;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.history.History;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.json.JsonRecords;
import minos.local.Folders;
import minos.outcome.Outcome;
import minos.schema.StoredJsonFormat;
import minos.schema.UnreadableJsonException;
import minos.secret.Masker;
import minos.text.TextFiles;
import tools.jackson.databind.JsonNode;

/**
 * The folder of one run: {@code results/<test>/<time in UTC>/}. The history and logs grow during
 * the run; all other files are written atomically.
 */
public record RunFolder(Path path) {
  public static final String LATEST = "latest";

  /** The alias for the latest run with a violation. */
  static final String LATEST_FAILED = "latest-failed";

  private static final Pattern OWN_FILE =
      Pattern.compile(
          "(run|verdict|faults|figures|scenario|course)\\.json|(history|in-force)\\.jsonl"
              + "|counterexample\\.(txt|jsonl|svg)|(report|trace)\\.html|trace\\.ndjson|minos\\.log"
              + "|stacks-[\\w-]+\\.txt|nodes|data");
  private static final DateTimeFormatter TIMESTAMP_FORMAT =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS").withZone(ZoneOffset.UTC);

  private static final Pattern TIMESTAMP_PATTERN = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}");

  private static final Set<String> SUMMARY_FILES =
      Set.of("run.json", "verdict.json", "faults.json", "figures.json");
  private static final int NAME_ATTEMPTS_MAX = 1_000;

  /**
   * Creates the folder of a new run, and links {@code latest} to it if links are possible.
   *
   * @param resultsFolder created if missing
   * @param testName the name that all runs of the test share
   */
  public static RunFolder create(Path resultsFolder, String testName, Instant started)
      throws FileAccessException {
    // Replaces unusual characters, and leading dots as in "..".
    String safeName = testName.replaceAll("[^A-Za-z0-9._-]|^\\.+", "-");
    Path testFolder = resultsFolder.resolve(safeName);
    try {
      Files.createDirectories(testFolder);
      RunFolder folder = new RunFolder(createUniqueFolder(testFolder, started));
      folder.markLatest(resultsFolder);
      return folder;
    } catch (IOException e) {
      throw FileAccessException.writeError(testFolder, e);
    }
  }

  /** Makes this the latest run of its test, and of all. */
  public void markLatest(Path resultsFolder) {
    updateLink(path.resolveSibling(LATEST), path.getFileName());
    updateLink(resultsFolder.resolve(LATEST), resultsFolder.relativize(path));
  }

  /**
   * Opens the folder of an earlier run.
   *
   * @param resultsFolder where to look for {@code latest}
   * @param folderOrAlias a folder, {@code latest} or {@code latest-failed}
   */
  public static RunFolder open(Path resultsFolder, String folderOrAlias)
      throws FileAccessException {
    if (folderOrAlias.equals(LATEST_FAILED)) {
      return latestFailed(resultsFolder)
          .orElseThrow(
              () -> new FileAccessException("no run in " + resultsFolder + " has a violation"));
    }
    if (folderOrAlias.equals(LATEST)) {
      return runsNewestFirst(resultsFolder).stream()
          .findFirst()
          .orElseThrow(() ->
              new FileAccessException(
                  "no runs in " + resultsFolder + " yet; start one with: minos run"));
    }
    Path path = Path.of(folderOrAlias);
    if (!Files.isDirectory(path)) {
      throw new FileAccessException("no such run folder: " + folderOrAlias);
    }
    return new RunFolder(path);
  }

  /** The latest run whose verdict is a violation. */
  public static Optional<RunFolder> latestFailed(Path resultsFolder) throws FileAccessException {
    for (RunFolder run : runsNewestFirst(resultsFolder)) {
      if (VerdictJson.read(run).map(Outcome::validity).equals(Optional.of(Validity.INVALID))) {
        return Optional.of(run);
      }
    }
    return Optional.empty();
  }

  /** Whether an argument is {@code latest} or {@code latest-failed} instead of a folder. */
  public static boolean isAlias(String run) {
    return run.equals(LATEST) || run.equals(LATEST_FAILED);
  }

  /** Whether a folder's name is a run timestamp, not a user-chosen name such as {@code golden}. */
  public static boolean hasTimestampName(Path folder) {
    return TIMESTAMP_PATTERN.matcher(String.valueOf(folder.getFileName())).matches();
  }

  /** Deletes what Minos writes into a run's folder, and the folder if nothing else is in it. */
  public void deleteOwnFiles() throws IOException {
    try (Stream<Path> entries = Files.list(path)) {
      for (Path entry :
          entries.filter(it -> OWN_FILE.matcher(it.getFileName().toString()).matches()).toList()) {
        Folders.delete(entry);
      }
    }
    path.toFile().delete();
  }

  public Path historyFile() {
    return path.resolve("history.jsonl");
  }

  public Path faultsFile() {
    return path.resolve("faults.json");
  }

  public Path logFile() {
    return path.resolve("minos.log");
  }

  public Path nodesFolder() {
    return path.resolve("nodes");
  }

  Path runJson() {
    return path.resolve("run.json");
  }

  /** Writes a file without secrets, and atomically: readers see the old or the new content. */
  public void write(String name, String content) throws FileAccessException {
    Path target = path.resolve(name);
    Path temporary = path.resolve("." + name + ".tmp");
    try {
      Files.write(temporary, Masker.mask(content).getBytes(StandardCharsets.UTF_8));
      replace(temporary, target);
    } catch (IOException e) {
      throw FileAccessException.writeError(target, e);
    }
  }

  public String read(String name) throws FileAccessException {
    return FileAccessException.readOrThrow(path.resolve(name), Files::readString);
  }

  /** Reads a stored record; empty if there is no such file. */
  public <T extends Record> Optional<T> readRecord(StoredJsonFormat format, Class<T> type)
      throws FileAccessException {
    return readJson(format, root -> JsonRecords.read(root, type));
  }

  /** Reads a stored JSON file; empty if there is none. */
  public <T> Optional<T> readJson(StoredJsonFormat format, Function<JsonNode, T> reader)
      throws FileAccessException {
    Path file = path.resolve(format.fileName());
    return Files.exists(file) ? Optional.of(readJson(file, format, reader)) : Optional.empty();
  }

  static <T> T readJson(Path file, StoredJsonFormat format, Function<JsonNode, T> reader)
      throws FileAccessException {
    return readJson(file, format, " is invalid: ", reader);
  }

  /**
   * Reads a JSON file with a reader function.
   *
   * @param errorPrefix goes between the file name and the error message if the reader throws
   */
  static <T> T readJson(
      Path file, StoredJsonFormat format, String errorPrefix, Function<JsonNode, T> reader)
      throws FileAccessException {
    try {
      String text = TextFiles.read(file);
      return reader.apply(format.read(file.toString(), text));
    } catch (IOException e) {
      throw FileAccessException.readError(file, e);
    } catch (UnreadableJsonException | TextFiles.EncodingException e) {
      throw new FileAccessException(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      throw new FileAccessException(file + errorPrefix + e.getMessage());
    }
  }

  /** Reads a history that Minos has written. */
  public static History readHistory(Path file) throws FileAccessException {
    try (InputStream in = Files.newInputStream(file)) {
      return HistoryReader.readMinosHistory(in, file.toString()).history();
    } catch (IOException e) {
      throw FileAccessException.readError(file, e);
    } catch (MalformedHistoryException e) {
      throw new FileAccessException(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Deletes all but the summary files. Used for valid simulated runs, since the seed reproduces the
   * rest.
   */
  public void deleteAllButSummary() throws FileAccessException {
    try {
      Folders.deleteUnless(
          path,
          file -> file.equals(path) || SUMMARY_FILES.contains(path.relativize(file).toString()));
    } catch (IOException e) {
      throw FileAccessException.writeError(path, e);
    }
  }

  private static Path createUniqueFolder(Path testFolder, Instant started) throws IOException {
    for (int offsetMillis = 0; offsetMillis < NAME_ATTEMPTS_MAX; offsetMillis++) {
      Path path = testFolder.resolve(TIMESTAMP_FORMAT.format(started.plusMillis(offsetMillis)));
      try {
        return Files.createDirectory(path);
      } catch (FileAlreadyExistsException e) {
        // Another run began in this millisecond: try the next.
      }
    }
    throw new FileAlreadyExistsException(
        testFolder.resolve(TIMESTAMP_FORMAT.format(started)).toString());
  }

  private static void updateLink(Path link, Path target) {
    Path temporary = link.resolveSibling("." + link.getFileName() + "." + target.getFileName());
    try {
      // Anything but a link to a run is the user's own.
      if (!Files.exists(link, LinkOption.NOFOLLOW_LINKS)
          || (Files.isSymbolicLink(link) && hasTimestampName(Files.readSymbolicLink(link)))) {
        replace(Files.createSymbolicLink(temporary, target), link);
      }
    } catch (IOException | UnsupportedOperationException e) {
      // Links are optional; readers can sort by folder name.
    }
  }

  private static void replace(Path temporary, Path target) throws IOException {
    try {
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      Files.move(temporary, target, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private static List<RunFolder> runsNewestFirst(Path resultsFolder) throws FileAccessException {
    List<Path> folders = new ArrayList<>(List.of(resultsFolder));
    for (Path testFolder : testFoldersIn(resultsFolder)) {
      folders.add(testFolder);
      folders.addAll(foldersIn(testFolder));
    }
    return folders.stream()
        .filter(folder -> Files.exists(folder.resolve("run.json")))
        .filter(RunFolder::hasTimestampName)
        .sorted(Comparator.comparing(Path::getFileName).reversed())
        .map(RunFolder::new)
        .toList();
  }

  /** The folders of all tests. Skips unreadable ones, such as the lost+found of a volume. */
  public static List<Path> testFoldersIn(Path resultsFolder) throws FileAccessException {
    return foldersIn(resultsFolder).stream().filter(Files::isReadable).toList();
  }

  /** The subfolders, sorted by name, excluding symlinks; empty if the parent is missing. */
  public static List<Path> foldersIn(Path parent) throws FileAccessException {
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    return FileAccessException.readOrThrow(parent, Folders::children).stream()
        .filter(child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS))
        .toList();
  }

  /** The data folders and core dumps of the nodes, if the run has a finding. */
  public Path dataFolder() {
    return path.resolve("data");
  }
}
