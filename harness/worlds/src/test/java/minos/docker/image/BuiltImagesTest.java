package minos.docker.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import minos.cluster.ClusterFailed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("An image")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BuiltImagesTest {
  @TempDir private Path context = Path.of(".");
  private Optional<String> inEngine = Optional.empty();
  private int builds;

  @Test
  void is_built_again_only_if_a_file_has_changed_or_the_engine_has_lost_it() throws Exception {
    Files.writeString(context.resolve("server"), "1");
    assertEquals(1, buildsAfterUse());
    assertEquals(1, buildsAfterUse());

    Files.writeString(context.resolve("server"), "22");
    assertEquals(2, buildsAfterUse());

    inEngine = Optional.empty();
    assertEquals(3, buildsAfterUse());
  }

  private int buildsAfterUse() throws ClusterFailed {
    BuiltImages.buildIfChanged(
        context.toString(),
        context,
        () -> inEngine,
        () -> {
          inEngine = Optional.of("id" + ++builds);
          return inEngine.get();
        });
    return builds;
  }
}
