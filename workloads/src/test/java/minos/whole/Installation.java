package minos.whole;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The archive that {@code mvn package} made, unpacked where its user cannot write: they have a home
 * of their own alone. Where this is root, which may write everywhere, the user is nobody, in the
 * group that may talk to the Docker engine.
 */
record Installation(Path program, Path home) {
  private static final Path TARGET = Path.of("target");
  private static final Path SOCKET = Path.of("/var/run/docker.sock");
  private static final String NOBODY = "65534";
  private static final long SECONDS_MAX = 240;

  /** What a command came to. */
  record Result(int exit, String said) {}

  /**
   * @param folder empty
   */
  static Installation in(Path folder) throws Exception {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path home = Files.createDirectory(folder.resolve("home"));
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path opt = Files.createDirectory(folder.resolve("opt"));
    Path archive = newest("minos-\\d[\\d.]*\\.tar\\.gz");
    Path program = opt.resolve(archive.getFileName().toString().replace(".tar.gz", ""));
    Installation made = new Installation(program, home);
    assertEquals(0, made.run(folder, "tar", "xzf", archive.toString(), "-C", opt.toString()).exit);
    assertEquals(0, made.run(folder, "chmod", "-R", "a-w", opt.toString()).exit);
    return made;
  }

  /** Of what several versions left in the build's folder. */
  static Path newest(String name) throws IOException {
    try (Stream<Path> files = Files.list(TARGET)) {
      return files
          .filter(file -> file.getFileName().toString().matches(name))
          .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
          .orElseThrow(() -> new AssertionError("no " + name + ": mvn package makes it"))
          .toAbsolutePath();
    }
  }

  Result minos(Path where, String... words) throws Exception {
    return asUser(where, program.resolve("bin/minos").toString(), words);
  }

  Result java(Path jar, String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of("-jar", jar.toString()));
    all.addAll(Arrays.asList(words));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return asUser(home, java, all.toArray(String[]::new));
  }

  private Result asUser(Path where, String command, String... words) throws Exception {
    List<String> all = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      assumeTrue(Files.exists(Path.of("/usr/bin/setpriv")), "no setpriv to become another user");
      all.addAll(List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--groups", group()));
    }
    all.add(command);
    all.addAll(Arrays.asList(words));
    return run(where, all.toArray(String[]::new));
  }

  private static String group() throws IOException {
    return Files.exists(SOCKET) ? Files.getAttribute(SOCKET, "unix:gid").toString() : NOBODY;
  }

  private Result run(Path where, String... command) throws IOException, InterruptedException {
    Path output = Files.createTempFile(home, "output", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(where.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("MINOS_"));
    builder.environment().remove("XDG_CACHE_HOME");
    builder.environment().put("HOME", home.toString());
    // Otherwise a process would still write the archive of classes while the home is removed.
    builder.environment().put("CI", "true");
    builder.environment().put("MINOS_JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + home);
    Process process = builder.start();
    boolean ended = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
    process.destroyForcibly().waitFor();
    assertTrue(ended, () -> String.join(" ", command) + " does not end");
    String said = Files.readString(output, UTF_8);
    return new Result(process.exitValue(), said.replaceFirst("NOTE: Picked up.*\n", ""));
  }
}
