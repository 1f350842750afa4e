package minos.cli.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minos.local.LocalProgram;

/**
 * The commit under test. It gives a gate other seeds for each change, but the same ones for all its
 * shards and repetitions.
 */
record CurrentCommit(String hash) {
  /** Of GitHub, GitLab, Buildkite, CircleCI, Azure and Jenkins; their jobs may have no git. */
  private static final List<String> VARIABLES =
      List.of(
          "GITHUB_SHA",
          "CI_COMMIT_SHA",
          "BUILDKITE_COMMIT",
          "CIRCLE_SHA1",
          "BUILD_SOURCEVERSION",
          "GIT_COMMIT");

  private static final Duration GIT_LIMIT = Duration.ofSeconds(5);
  private static final int DIGITS_OF_NIGHT = 5;
  private static final int DIGITS_SHOWN = 8;

  /** Empty outside a repository. */
  static Optional<CurrentCommit> find(Map<String, String> environment, Path folder) {
    Supplier<Stream<String>> git =
        () ->
            Stream.of(
                LocalProgram.of(
                        "git", "-C", folder.toAbsolutePath().toString(), "rev-parse", "HEAD")
                    .run(GIT_LIMIT)
                    .output()
                    .strip());
    return Stream.concat(
            VARIABLES.stream().map(name -> environment.getOrDefault(name, "")),
            Stream.of(git).flatMap(Supplier::get))
        .filter(text -> text.matches("\\p{XDigit}{40,64}"))
        .findFirst()
        .map(CurrentCommit::new);
  }

  /** See {@link minos.suite.Suite#forNight}. */
  long night() {
    return Long.parseLong(hash.substring(0, DIGITS_OF_NIGHT), 16);
  }

  String inWords() {
    return "seeds of commit %s; --night %d repeats them"
        .formatted(hash.substring(0, DIGITS_SHOWN), night());
  }
}
