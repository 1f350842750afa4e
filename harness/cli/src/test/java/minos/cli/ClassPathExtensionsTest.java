package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceConfigurationError;
import minos.cluster.SystemUnderTest;
import minos.run.Workload;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A services file on MINOS_CP")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ClassPathExtensionsTest {
  private static final String FILE = "META-INF/services/minos.run.Workload";

  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest(name = "with {0}")
  @CsvSource({
    "Seatz, no such class",
    "minos.model.Register, minos.model.Register not a subtype",
  })
  void names_the_class_that_cannot_be_had(String name, String why) throws IOException {
    assertEquals(
        "%s on MINOS_CP names the class %s: %s; fix that line or recompile the class"
            .formatted(folder.resolve(FILE), name, why),
        lastErrorLine("# mine\n" + name + " # the seats\n"));
  }

  @Test
  void that_is_none_is_named_with_the_line() throws IOException {
    assertEquals(
        "%s on MINOS_CP cannot be used: file:%s:1: Illegal configuration-file syntax"
            .formatted(FILE, folder.resolve(FILE)),
        lastErrorLine("Sea tz\n"));
  }

  @Test
  void that_is_wrong_gets_one_line_and_254() {
    StringWriter err = new StringWriter();
    Console console =
        new Console(new PrintWriter(new StringWriter()), new PrintWriter(err), false, false, 100);

    int code = Main.execute(console, new Broken(), "list");

    assertEquals(254, code);
    assertEquals("minos: no such class\n", err.toString());
  }

  private String lastErrorLine(String content) throws IOException {
    Path file = folder.resolve(FILE);
    Files.createDirectories(file.resolveSibling("."));
    Files.writeString(file, content);
    URL[] urls = {folder.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(urls, Workload.class.getClassLoader())) {
      return String.valueOf(
          assertThrows(
                  ServiceConfigurationError.class,
                  () -> ClassPathExtensions.loadAll(Workload.class, loader))
              .getMessage());
    }
  }

  private record Broken() implements InstalledExtensions {
    @Override
    public List<Workload> workloads() {
      throw new ServiceConfigurationError("no such class");
    }

    @Override
    public List<SystemUnderTest> systems() {
      return List.of();
    }

    @Override
    public List<Subcommand> subcommands() {
      return List.of();
    }
  }
}
