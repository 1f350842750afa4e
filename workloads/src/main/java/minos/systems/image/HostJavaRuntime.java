package minos.systems.image;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.local.CommandResult;
import minos.local.Folders;
import minos.local.LocalProgram;

/**
 * Copies this process's Java runtime into the node's container image, trimmed with jlink if
 * possible.
 *
 * @param home the runtime's folder
 * @param copiesLibraries whether to also copy the host's glibc; needed if the base image has too
 *     old a version
 */
public record HostJavaRuntime(Path home, boolean copiesLibraries) implements ImageJavaRuntime {
  private static final Duration PROGRAM_TIMEOUT = Duration.ofMinutes(15);
  private static final Pattern GLIBC_VERSION = Pattern.compile("GLIBC_2\\.(\\d{1,3})");

  /** Matches glibc's libraries, which must all have the same version. */
  private static final Pattern GLIBC_LIBRARY =
      Pattern.compile(
          "ld-linux.*|lib(c|m|dl|pthread|rt|resolv|util|anl|mvec|thread_db|BrokenLocale"
              + "|c_malloc_debug|nss_(files|dns|compat|hesiod))\\.so\\.\\d");

  /** Matches a library in the output of ldd, such as {@code /lib/libc.so.6 (0x7f3a...)}. */
  private static final Pattern LDD_LIBRARY = Pattern.compile("(/\\S+) \\(0x");

  /** Maps Java's name of each CPU architecture to the names that Docker and uname use. */
  private static final Map<String, Set<String>> ARCHITECTURE_NAMES =
      Map.of("amd64", Set.of("amd64", "x86_64"), "aarch64", Set.of("arm64", "aarch64"));

  /** Large parts of a JDK that a server does not need. */
  private static final Set<String> EXCLUDED_NAMES =
      Set.of("jmods", "demo", "man", "include", "src.zip", "ct.sym");

  /**
   * The properties of a base image that decide whether a Java runtime can run in it.
   *
   * @param architecture as named by uname or Docker
   * @param glibcMinor the minor version of glibc: 36 for 2.36
   */
  public record BaseImage(String architecture, int glibcMinor) {
    /** A shell script that prints the properties of a base image. */
    public static final String PROBE_SCRIPT = "uname -m; getconf GNU_LIBC_VERSION\n";

    /** Parses the output of the script, such as the lines {@code x86_64} and {@code glibc 2.36}. */
    public static Optional<BaseImage> parse(String output) {
      Matcher matcher = Pattern.compile("(\\w+)\\s+glibc 2\\.(\\d{1,3})").matcher(output);
      return matcher.find()
          ? Optional.of(new BaseImage(matcher.group(1), Integer.parseInt(matcher.group(2))))
          : Optional.empty();
    }
  }

  /** Returns this process's Java runtime, after checking that it can run in the base image. */
  public static HostJavaRuntime forBaseImage(BaseImage base) throws IOException {
    Path home = Path.of(System.getProperty("java.home"));
    String osName = System.getProperty("os.name");
    String architecture = System.getProperty("os.arch");
    return forBaseImage(base, home, osName, architecture);
  }

  /**
   * Returns the given Java runtime, after checking that it can run in the base image.
   *
   * @throws IOException with the reason if it cannot
   */
  static HostJavaRuntime forBaseImage(BaseImage base, Path home, String osName, String architecture)
      throws IOException {
    if (!osName.equals("Linux")) {
      throw new IOException("the Java runtime in %s is for %s".formatted(home, osName));
    }
    Set<String> architectureAliases =
        ARCHITECTURE_NAMES.getOrDefault(architecture, Set.of(architecture));
    if (!architectureAliases.contains(base.architecture())) {
      throw new IOException(
          "the Java runtime in %s is for %s, but Docker runs on %s"
              .formatted(home, architecture, base.architecture()));
    }
    int neededGlibcMinor = glibcNeededBy(home);
    if (neededGlibcMinor == 0) {
      throw new IOException("the Java runtime in %s does not use glibc".formatted(home));
    }
    return new HostJavaRuntime(home, /* copiesLibraries= */ neededGlibcMinor > base.glibcMinor());
  }

  /** The glibc minor version that the runtime's binaries require; 0 if they do not use glibc. */
  static int glibcNeededBy(Path home) throws IOException {
    int highestMinor = 0;
    for (Path binary : binaries(home)) {
      Matcher version =
          GLIBC_VERSION.matcher(
              new String(Files.readAllBytes(binary), StandardCharsets.ISO_8859_1));
      while (version.find()) {
        highestMinor = Math.max(highestMinor, Integer.parseInt(version.group(1)));
      }
    }
    return highestMinor;
  }

  private static List<Path> binaries(Path home) throws IOException {
    Stream<Path> libraries =
        Folders.files(home.resolve("lib")).stream().filter(file -> file.toString().endsWith(".so"));
    return Stream.concat(
            Stream.of(home.resolve("bin/java")).filter(Files::isRegularFile), libraries)
        .toList();
  }

  @Override
  public String name() {
    return "the Java runtime in " + home;
  }

  @Override
  public void write(Path root) throws IOException {
    Path runtime = root.resolve(INSTALL_PATH);
    try {
      link(runtime);
    } catch (IOException e) {
      copyWithoutJlink(runtime, e);
    }
    if (copiesLibraries) {
      copyLibraries(runtime, root);
    }
  }

  /**
   * Creates a reduced runtime with this JDK's own jlink.
   *
   * @param output the target folder, which must not exist yet
   * @throws IOException with the output of jlink
   */
  private void link(Path output) throws IOException {
    Files.createDirectories(output.toAbsolutePath().getParent());
    LocalProgram jlink = LocalProgram.of(home.resolve("bin/jlink").toString());
    String printed = run(jlink.withArguments(ImageJavaRuntime.jlinkOptions(output.toString())));
    if (!Files.isExecutable(output.resolve("bin/java"))) {
      throw new IOException("jlink failed: " + printed);
    }
  }

  /** Runs a program, and returns its output. */
  private static String run(LocalProgram program) throws IOException {
    CommandResult result = program.run(PROGRAM_TIMEOUT);
    if (!result.succeeded()) {
      throw new IOException(program.commandLine().getFirst() + " " + result.failureMessage());
    }
    return result.output();
  }

  /** Copies the runtime without jlink, which is missing or has failed. */
  private void copyWithoutJlink(Path runtime, IOException jlinkError) throws IOException {
    List<String> missing =
        Arrays.stream(MODULES.split(",", -1))
            .filter(module -> !module.equals("jdk.jcmd")) // needed only for debugging
            .filter(module -> ModuleFinder.ofSystem().find(module).isEmpty())
            .toList();
    if (!missing.isEmpty()) {
      throw new IOException(
          "%s lacks the modules %s, and jlink could not add them: %s"
              .formatted(name(), String.join(", ", missing), jlinkError.getMessage()),
          jlinkError);
    }
    Folders.delete(runtime);
    try (Stream<Path> files = Files.walk(home, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : files.filter(this::isNeeded).toList()) {
        Path copy = runtime.resolve(home.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  private boolean isNeeded(Path file) {
    boolean isExcluded = false;
    for (Path part : home.relativize(file)) {
      isExcluded |= EXCLUDED_NAMES.contains(part.toString());
    }
    return !isExcluded && Files.isRegularFile(file) && Files.isReadable(file);
  }

  /** Copies the runtime's shared libraries and all of glibc into Debian's library path. */
  private static void copyLibraries(Path runtime, Path root) throws IOException {
    Set<Path> libraries = new TreeSet<>();
    for (Path binary : binaries(runtime)) {
      Matcher library = LDD_LIBRARY.matcher(run(LocalProgram.of("ldd", binary.toString())));
      while (library.find()) {
        libraries.add(Path.of(library.group(1)));
      }
    }
    for (Path library : Set.copyOf(libraries)) {
      if (library.endsWith("libc.so.6")) {
        Folders.children(Objects.requireNonNull(library.getParent())).stream()
            .filter(file -> GLIBC_LIBRARY.matcher(file.getFileName().toString()).matches())
            .forEach(libraries::add);
      }
    }
    String architecture = System.getProperty("os.arch").equals("amd64") ? "x86_64" : "aarch64";
    Path folder =
        Files.createDirectories(root.resolve("usr/lib").resolve(architecture + "-linux-gnu"));
    for (Path library : libraries) {
      if (!library.startsWith(runtime)) {
        Files.copy(
            library, folder.resolve(library.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
