package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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
  @Tag("nightly")
  void is_refused_early_if_it_will_not_fit_in_memory_but_can_be_converted(@TempDir Path folder)
      throws Exception {
    Path file = folder.resolve("long.jsonl");
    try (Writer out = Files.newBufferedWriter(file)) {
      for (int i = 0; i < 400_000; i++) {
        out.write(
            "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":%d}\n".formatted(i));
        out.write("{\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"value\":%d}\n".formatted(i));
      }
    }
    Path table = file.resolveSibling("long.csv");

    String answer = inSmallHeap("check", file.toString());

    assertTrue(answer.contains("too long for a heap of"), answer);
    assertTrue(answer.contains("it needs about"), answer);
    assertFalse(inSmallHeap("convert", file.toString(), table.toString()).contains("minos:"));
    try (Stream<String> events = Files.lines(file);
        Stream<String> rows = Files.lines(table)) {
      assertEquals(events.count() + 1, rows.count());
    }
  }

  private static String inSmallHeap(String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx24m",
                "-cp",
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path")),
                "minos.cli.Main"));
    command.addAll(List.of(arguments));
    Process minos = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new String(minos.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
