package minos.whole;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** The packaged application, which starts as fast as the launcher makes it. */
public final class PackagedMinos {
  public static final Path JAR = Path.of("target", "minos.jar").toAbsolutePath();
  private static final Path CLASSES = JAR.resolveSibling("minos-tests.aot");

  private PackagedMinos() {}

  /** Java with its options, up to those that name the code. */
  public static List<String> java(Path results) throws IOException {
    assertTrue(Files.exists(JAR), JAR + " is missing: mvn package makes it");
    archiveClasses();
    return words(
        "-XX:AOTCache=" + CLASSES,
        "-Dminos.results=" + results,
        "-Dminos.suites=" + Path.of("suites").toAbsolutePath());
  }

  private static List<String> words(String... options) {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseTransparentHugePages", // only Linux has it
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-AOTRecordTraining", // as in the launcher
            "-Xlog:disable",
            "--enable-native-access=ALL-UNNAMED"));
    words.addAll(List.of(options));
    return words;
  }

  /**
   * Once for all processes of the tests. Java ignores an archive that an earlier build has left.
   */
  private static synchronized void archiveClasses() throws IOException {
    try (FileChannel lock =
        FileChannel.open(
            JAR.resolveSibling("minos-tests.lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      FileLock unused = lock.lock();
      if (CLASSES.toFile().lastModified() < JAR.toFile().lastModified()) {
        List<String> training = words("-XX:AOTCacheOutput=" + CLASSES, "-jar", JAR.toString());
        // This runs in containers if there is an engine, whose client takes over a second to load.
        training.addAll(
            List.of("run", "--nodes=1", "--time=1s", "--faults=none", "--results=target/training"));
        new ProcessBuilder(training)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .onExit()
            .join();
      }
    }
  }
}
