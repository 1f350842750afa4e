package minos.cli.suite;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.results.FileAccessException;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import minos.suite.SuiteReport;
import minos.suite.finding.Night;
import minos.text.Sha256;

/**
 * The state of the store's sources. A tree with uncommitted changes is not its commit.
 *
 * @param commit ends with {@link Night#DIRTY} if tracked files have changed; empty outside a
 *     repository
 * @param digest covers those changes, the programs, and the files that their descriptions name
 */
record TestedSources(Optional<String> commit, String digest) {
  /** The key of the digest in {@link SuiteReport#versions}. */
  private static final String VERSION_KEY = "sources";

  private static final Pattern SCRIPT = Pattern.compile("\\.(py|[cm]?js|ts|rb|pl|lua|exs|sh)$");
  private static final int MODULE_DEPTH_MAX = 3;
  private static final Duration GIT_TIMEOUT = Duration.ofSeconds(30);
  private static final Pattern PATH = Pattern.compile("[\\w./+-]+");

  /**
   * Looks at the repository of the {@code --program} file, or else at that of the working folder.
   *
   * @param findings may be in the repository, and changes in every suite
   */
  static TestedSources of(SuitePlan plan, Path findings) throws FileAccessException {
    List<String> programs =
        plan.cases().stream().map(it -> it.option(SuiteCase.PROGRAM)).distinct().toList();
    Path folder =
        new File(programs.getFirst()).isFile()
            ? Path.of(programs.getFirst()).resolveSibling("")
            : Path.of("");
    List<Path> changed =
        changedFiles(folder)
            .filter(it -> !it.startsWith(findings.toAbsolutePath().normalize()))
            .toList();
    Set<Path> files = new LinkedHashSet<>(changed);
    for (String program : programs) {
      for (Path file : filesOf(program)) {
        files.add(file);
        Matcher script = SCRIPT.matcher(file.toString());
        if (script.find()) {
          modulesIn(
                  file.toAbsolutePath().resolveSibling("").toFile(),
                  script.group(),
                  MODULE_DEPTH_MAX)
              .forEach(files::add);
        }
      }
    }
    MessageDigest digest = Sha256.newDigest();
    for (Path file : files) {
      digest.update(
          Files.isRegularFile(file)
              ? FileAccessException.readOrThrow(file, TestedSources::hash)
              : Sha256.of(file.toString()));
    }
    return new TestedSources(
        CurrentCommit.find(System.getenv(), folder)
            .map(it -> it.hash() + (changed.isEmpty() ? "" : Night.DIRTY)),
        HexFormat.of().formatHex(digest.digest(), 0, 8));
  }

  private static Stream<Path> changedFiles(Path folder) {
    LocalProgram git =
        LocalProgram.of(
            "git", "-C", folder.toAbsolutePath().toString(), "-c", "core.safecrlf=false");
    CommandResult wayToRoot = git.withArguments("rev-parse", "--show-cdup").run(GIT_TIMEOUT);
    CommandResult diff = git.withArguments("diff", "--name-only", "-z", "HEAD").run(GIT_TIMEOUT);
    if (wayToRoot.exitCode() != 0 || diff.exitCode() != 0 || diff.output().isEmpty()) {
      return Stream.empty();
    }
    Path root = folder.toAbsolutePath().resolve(wayToRoot.output().strip()).normalize();
    return Stream.of(diff.output().split("\0")).map(root::resolve);
  }

  /** Git does not know a built server, and there may be no repository. */
  private static List<Path> filesOf(String program) throws FileAccessException {
    if (!program.matches(".*\\.ya?ml") || !new File(program).isFile()) {
      return filesNamedIn(program, Path.of(""));
    }
    Path description = Path.of(program);
    String text =
        FileAccessException.readOrThrow(
            description, it -> Files.readString(it, StandardCharsets.ISO_8859_1));
    return Stream.concat(
            Stream.of(description), filesNamedIn(text, description.resolveSibling("")).stream())
        .toList();
  }

  private static List<Path> filesNamedIn(String text, Path folder) {
    return PATH.matcher(text)
        .results()
        .map(word -> folder.resolve(word.group()))
        .filter(it -> Files.isRegularFile(it) && Files.isReadable(it) && it.toFile().length() > 0)
        .toList();
  }

  /** The files that a script may import: those of its language, in its folder and below. */
  private static Stream<Path> modulesIn(File folder, String extension, int depth) {
    File[] children = depth == 0 ? null : folder.listFiles();
    return Stream.ofNullable(children)
        .flatMap(Stream::of)
        .sorted()
        .filter(it -> it.canRead() && !it.isHidden() && !it.getName().equals("node_modules"))
        .flatMap(it ->
            it.getName().endsWith(extension)
                ? Stream.of(it.toPath())
                : modulesIn(it, extension, depth - 1));
  }

  private static byte[] hash(Path file) throws IOException {
    MessageDigest digest = Sha256.newDigest();
    Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    return digest.digest();
  }

  Map<String, String> addedTo(Map<String, String> versions) {
    Map<String, String> all = new LinkedHashMap<>(versions);
    all.put(VERSION_KEY, digest);
    return all;
  }

  /** Whether an earlier suite has tested the same sources, as far as it has recorded them. */
  boolean wereTestedBy(SuiteReport report) {
    Optional<String> recorded = report.findingSummary().commit();
    return (recorded.isEmpty() || recorded.equals(commit))
        && report.versions().getOrDefault(VERSION_KEY, digest).equals(digest);
  }
}
