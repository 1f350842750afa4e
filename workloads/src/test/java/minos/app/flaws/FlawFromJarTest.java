package minos.app.flaws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import javax.tools.ToolProvider;
import minos.cli.EmbeddedCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A flaw that a jar adds")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
@Tag("long")
class FlawFromJarTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void is_planted_as_the_documentation_shows() throws Exception {
    String page = Files.readString(Path.of("..", "docs", "reference", "extensions.md"));
    String example = page.substring(page.indexOf("import java.util.Set;"));
    Path source = folder.resolve("LonelyLeader.java");
    Files.writeString(source, example.substring(0, example.indexOf("```")));
    int compiled =
        Objects.requireNonNull(ToolProvider.getSystemJavaCompiler())
            .run(null, null, null, "-proc:none", "-d", folder.toString(), source.toString());
    assertEquals(0, compiled);
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(services.resolve("minos.raft.flaw.Flaw"), "LonelyLeader\n");

    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader jar = new URLClassLoader(new URL[] {folder.toUri().toURL()}, before)) {
      thread.setContextClassLoader(jar);
      EmbeddedCommandLine.Result result =
          EmbeddedCommandLine.execute(
              List.of(
                  "run",
                  "--in",
                  "sim",
                  "--flaw",
                  "MY01",
                  "--nodes",
                  "3",
                  "--time",
                  "5s",
                  "--faults",
                  "partition-leader",
                  "--seed",
                  "1",
                  "--results",
                  folder.resolve("results").toString()));
      assertTrue(result.text().contains("(flaw MY01)"), result::text);
      assertTrue(result.exitCode() == 1 || result.exitCode() == 2, result::text);
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
