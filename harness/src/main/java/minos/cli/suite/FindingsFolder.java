package minos.cli.suite;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import minos.cli.BadArguments;
import minos.local.Folders;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.Scenario;
import minos.schema.StoredJsonFormat;
import minos.suite.SuiteReport;
import minos.suite.finding.FindingMemory;
import minos.suite.finding.Occurrence;
import minos.suite.finding.TrackedFinding;
import minos.suite.report.FindingJson;
import minos.suite.report.IssueText;
import minos.suite.triage.Triage;

/**
 * Reads and writes the memory of a suite; docs/reference/findings.md describes its files.
 *
 * <p>Each file is replaced atomically, and {@code finding.json} last. A job that is killed
 * meanwhile leaves each finding as it was before the night, or after it.
 *
 * @param isNamed whether the user has asked for it
 */
record FindingsFolder(Path path, boolean isNamed) {
  private static final String README = "README.md";
  private static final Pattern FOLDERS =
      Pattern.compile("(?<![\\w.:/])(/[\\w.@+-]+)/(?:[\\w.@+/-]*/)?");

  /** Refuses a damaged file, since overwriting it would lose its history. */
  FindingMemory read() throws BadArguments {
    Path existing = path.toAbsolutePath();
    while (!Files.exists(existing)) {
      existing = Objects.requireNonNull(existing.getParent());
    }
    BadArguments.unless(
        !isNamed || (Files.isDirectory(existing) && Files.isWritable(existing)),
        "--findings %s: %s is not a writable folder; name another".formatted(path, existing));
    try {
      List<TrackedFinding> findings = new ArrayList<>();
      for (Path folder : RunFolder.foldersIn(path)) {
        read(folder).ifPresent(findings::add);
      }
      return new FindingMemory(
          findings,
          new RunFolder(path)
              .readJson(StoredJsonFormat.NIGHTS, FindingJson::nights)
              .orElse(List.of()));
    } catch (FileAccessException e) {
      throw new BadArguments(e.getMessage() + "; or delete that file, to forget what it holds");
    }
  }

  private static Optional<TrackedFinding> read(Path folder) throws FileAccessException {
    String name = folder.getFileName().toString();
    if (!name.matches("[0-9a-f]{8}")) {
      return Optional.empty();
    }
    Optional<TrackedFinding> finding =
        new RunFolder(folder).readJson(StoredJsonFormat.FINDING, FindingJson::finding);
    if (finding.filter(it -> !it.fingerprint().equals(name)).isPresent()) {
      throw new FileAccessException(
          folder + "/finding.json has another fingerprint than its folder; rename the folder");
    }
    Path file = folder.resolve(Scenario.FILE);
    Optional<Scenario> scenario = Files.exists(file) ? Scenario.in(file) : Optional.empty();
    return finding.map(it -> it.with(it.example().with(scenario)));
  }

  /** Adds a night, unless it is only a shard of one, and returns its report with the findings. */
  SuiteReport add(SuiteReport report) throws BadArguments, FileAccessException {
    FindingMemory before = read();
    Triage.Result result =
        Triage.of(before, report, Optional.of(path.toString()).filter(any -> isNamed));
    if (report.request().shard().isPresent()) {
      return result.report();
    }
    FileAccessException.writeNamedOrThrow(path, Files::createDirectories);
    for (TrackedFinding finding : result.report().tracked().findings()) {
      write(finding);
    }
    for (TrackedFinding old : before.findings()) {
      if (result.memory().find(old.fingerprint()).isEmpty()) {
        remove(old);
      }
    }
    new RunFolder(path)
        .write(StoredJsonFormat.NIGHTS.file(), FindingJson.of(result.memory().passed()));
    return result.report();
  }

  private void write(TrackedFinding found) throws FileAccessException {
    Occurrence example = found.example();
    TrackedFinding finding = found.with(example.withWhy(withoutFolders(example.why())));
    RunFolder folder = new RunFolder(path.resolve(finding.fingerprint()));
    FileAccessException.writeNamedOrThrow(folder.path(), Files::createDirectories);
    if (example.scenario().isPresent()) {
      folder.write(Scenario.FILE, example.scenario().get().toJson());
    }
    folder.write(README, IssueText.of(finding, relative(path.toString())));
    folder.write(StoredJsonFormat.FINDING.file(), FindingJson.of(finding));
  }

  /** Removes one that was joined with another. Files that people have added to its folder stay. */
  private void remove(TrackedFinding joined) throws FileAccessException {
    Path folder = path.resolve(joined.fingerprint());
    for (String name : List.of(StoredJsonFormat.FINDING.file(), Scenario.FILE, README)) {
      FileAccessException.writeNamedOrThrow(folder.resolve(name), Files::deleteIfExists);
    }
    if (FileAccessException.readOrThrow(folder, Folders::children).isEmpty()) {
      FileAccessException.writeNamedOrThrow(folder, Files::deleteIfExists);
    }
  }

  /** Makes an absolute path of this machine relative to the working folder; other words stay. */
  static String relative(String word) {
    if (!word.startsWith("/") || !new File(word).exists()) {
      return word;
    }
    return "./" + Path.of("").toAbsolutePath().relativize(Path.of(word));
  }

  /**
   * Turns {@code /home/ci/src/log.c:7} into {@code log.c:7}, but keeps a key such as {@code
   * /users/7}.
   */
  private static String withoutFolders(String text) {
    return FOLDERS
        .matcher(text)
        .replaceAll(found -> Files.isDirectory(Path.of(found.group(1))) ? "" : found.group());
  }
}
