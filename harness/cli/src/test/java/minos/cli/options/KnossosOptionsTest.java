package minos.cli.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import minos.cli.BadArguments;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Knossos is found")
@DisplayNameGeneration(ReplaceUnderscores.class)
class KnossosOptionsTest {
  private final KnossosOptions options = new KnossosOptions();

  @Test
  void where_the_user_said_or_else_where_doctor_put_it(@TempDir Path cache) throws Exception {
    Path fetched = Files.createDirectories(cache.resolve("minos/knossos"));
    String folder = cache.toString();

    assertEquals(
        "a.jar", options.classPath(Map.of("MINOS_KNOSSOS_CP", "a.jar", "XDG_CACHE_HOME", folder)));
    assertEquals(fetched + "/*", options.classPath(Map.of("XDG_CACHE_HOME", folder)));
  }

  @Test
  void nowhere_which_one_line_explains(@TempDir Path cache) throws IOException {
    BadArguments none =
        assertThrows(
            BadArguments.class,
            () -> options.classPath(Map.of("XDG_CACHE_HOME", cache.toString())));

    assertTrue(
        String.valueOf(none.getMessage()).startsWith("Knossos is not installed; fetch it with"));
  }
}
