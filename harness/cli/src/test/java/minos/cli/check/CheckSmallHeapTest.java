package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A file for minos check")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CheckSmallHeapTest {
  @Test
  @Tag("long")
  void is_refused_early_if_it_will_not_fit_in_memory(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("long.jsonl");
    try (Writer out = Files.newBufferedWriter(file)) {
      for (int i = 0; i < 400_000; i++) {
        out.write(
            "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":%d}\n".formatted(i));
        out.write("{\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"value\":%d}\n".formatted(i));
      }
    }
    Process minos =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx24m",
                "-cp",
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path")),
                "minos.cli.Main",
                "check",
                file.toString())
            .redirectErrorStream(true)
            .start();

    String answer = new String(minos.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertTrue(answer.contains("too long for a heap of"), answer);
    assertTrue(answer.contains("it needs about"), answer);
  }
}
