package minos.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Lines that arrive in pieces")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LineSplitterTest {

  @Test
  void are_passed_on_whole_and_only_once_they_have_ended() {
    List<String> lines = new ArrayList<>();
    LineSplitter splitter = new LineSplitter(lines::add);

    for (byte each : "grün\n\nb\nopen".getBytes(StandardCharsets.UTF_8)) {
      splitter.add(new byte[] {each});
    }
    splitter.add(("x".repeat(100_000) + "\nc\n").getBytes(StandardCharsets.UTF_8));

    assertEquals(List.of("grün", "", "b", "open" + "x".repeat((1 << 14) - 4), "c"), lines);
  }
}
