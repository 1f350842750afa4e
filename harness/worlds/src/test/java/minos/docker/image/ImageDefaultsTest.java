package minos.docker.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Arguments for an image")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ImageDefaultsTest {
  private static final List<String> PEERS = List.of("--peers", "n2");

  @Test
  void replace_those_after_its_entry_point() {
    ImageDefaults image = new ImageDefaults(List.of("/kv"), List.of("--help"), List.of("/data"));

    assertEquals(List.of("/kv", "--peers", "n2"), image.withArguments(PEERS).command());
  }

  @Test
  void follow_its_command_if_it_has_no_entry_point() {
    ImageDefaults image =
        new ImageDefaults(List.of(), List.of("python3", "kv.py"), List.of("/data"));

    assertEquals(
        List.of("python3", "kv.py", "--peers", "n2"), image.withArguments(PEERS).command());
  }

  @Test
  void are_not_for_a_shell() {
    ImageDefaults image = new ImageDefaults(List.of(), List.of("bash"), List.of("/data"));

    assertEquals(List.of("bash"), image.withArguments(PEERS).command());
  }
}
