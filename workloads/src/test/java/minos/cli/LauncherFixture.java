package minos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code minos}, in a home of its own, before a JDK and a Maven that only say so. */
abstract class LauncherFixture {
  static final String JAR = "workloads/target/minos.jar";

  @TempDir Path home;
  boolean isCi = true;

  @BeforeEach
  void makeHome() throws IOException {
    Files.copy(Path.of("../minos"), home.resolve("minos"));
    write("pom.xml", "");
    write("workloads/pom.xml", "");
    write("workloads/src/main/Main.java", "");
    Files.copy(Path.of("build"), home.resolve("workloads/build"));
    write("jdk/release", "JAVA_VERSION=\"25.0.1\"\n");
    script("jdk/bin/java", "echo \"java $*\"");
    script("bin/mvn", "echo $* >> built", "sleep 0.2", "mkdir -p workloads/target", "touch " + JAR);
  }

  Path unpack() throws IOException {
    write("opt/minos/minos.jar", "");
    Path launcher = home.resolve("opt/minos/bin/minos");
    Files.createDirectory(launcher.getParent());
    Files.copy(Path.of("../minos"), launcher);
    return home.resolve("opt/minos");
  }

  Process start() {
    return start("");
  }

  Process start(String classPath) {
    return start(classPath, "sh", "minos");
  }

  Process start(String classPath, String... minos) {
    try {
      return command(classPath, minos).start();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  ProcessBuilder command(String classPath, String... minos) {
    List<String> words = new ArrayList<>(List.of(minos));
    words.add("run");
    ProcessBuilder command = new ProcessBuilder(words).directory(home.toFile());
    command.environment().keySet().removeIf(name -> name.matches("CI|.*JAVA.*_OPTIONS"));
    // Otherwise each start would leave a process that makes the archive of classes.
    command.environment().put("CI", isCi ? "true" : "");
    command.environment().put("MINOS_CP", classPath);
    command.environment().put("MINOS_JAVA_HOME", home.resolve("jdk").toString());
    command.environment().merge("PATH", home.resolve("bin") + ":", (path, bin) -> bin + path);
    return command.redirectErrorStream(true);
  }

  static String said(Process process) throws IOException {
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }

  long builds() throws IOException {
    return Files.readAllLines(home.resolve("built")).size();
  }

  void script(String name, String... lines) throws IOException {
    write(name, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
    assertTrue(home.resolve(name).toFile().setExecutable(true));
  }

  void write(String name, String content) throws IOException {
    Files.createDirectories(home.resolve(name).getParent());
    Files.writeString(home.resolve(name), content);
  }
}
