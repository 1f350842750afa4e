package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import minos.local.LocalProgram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The commit that gives a gate its seeds")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CurrentCommitTest {

  @TempDir private Path folder = Path.of(".");

  @Test
  void is_that_of_the_CI_system() {
    assertEquals(
        Optional.of("seeds of commit 000ff123; --night 255 repeats them"),
        CurrentCommit.find(
                Map.of("BUILDKITE_COMMIT", "HEAD", "GIT_COMMIT", "000ff123" + "0".repeat(32)),
                folder)
            .map(CurrentCommit::describeSeeds));
  }

  @Test
  void is_that_of_the_repository_or_none() {
    assumeTrue(LocalProgram.find("git").isPresent());
    assertEquals(Optional.empty(), CurrentCommit.find(Map.of(), folder));
    String hash =
        LocalProgram.of(
                "sh",
                "-c",
                "git init -q . 2>/dev/null && git -c user.name=t -c user.email=t@example.org commit"
                    + " -q --allow-empty -m t && git rev-parse HEAD")
            .inFolder(folder)
            .run(Duration.ofSeconds(30))
            .output()
            .strip();

    assertEquals(Optional.of(new CurrentCommit(hash)), CurrentCommit.find(Map.of(), folder));
  }
}
