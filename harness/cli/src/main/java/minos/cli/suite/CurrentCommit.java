package minos.cli.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.local.LocalProgram;

/**
 * The commit under test. Pre-merge CI derives its seeds from the hash, so they differ per change
 * but match across shards and reruns.
 */
record CurrentCommit(String hash) {
  /**
   * The commit variables of GitHub, GitLab, Buildkite, CircleCI, Azure and Jenkins. They are tried
   * first, since git may be missing in CI.
   */
  private static final List<String> CI_VARIABLES =
      List.of(
          "GITHUB_SHA",
          "CI_COMMIT_SHA",
          "BUILDKITE_COMMIT",
          "CIRCLE_SHA1",
          "BUILD_SOURCEVERSION",
          "GIT_COMMIT");

  private static final Duration GIT_TIMEOUT = Duration.ofSeconds(5);
  private static final int NIGHT_HEX_DIGITS = 5;
  private static final int DIGITS_SHOWN = 8;

  /** Reads the commit from CI variables, or else from git; empty outside a repository. */
  static Optional<CurrentCommit> find(Map<String, String> environment, Path folder) {
    LocalProgram git = LocalProgram.of("git", "-C", folder.toAbsolutePath().toString());
    return CI_VARIABLES.stream()
        .flatMap(name -> parse(environment.getOrDefault(name, "")).stream())
        .findFirst()
        .or(() -> parse(git.withArguments("rev-parse", "HEAD").run(GIT_TIMEOUT).output().strip()));
  }

  private static Optional<CurrentCommit> parse(String text) {
    boolean isCommitHash = text.matches("\\p{XDigit}{40,64}");
    return isCommitHash ? Optional.of(new CurrentCommit(text)) : Optional.empty();
  }

  /**
   * Derives the {@code --night} number, which selects the seeds; see {@link
   * minos.suite.Suite#forNight}.
   */
  long nightNumber() {
    return Long.parseLong(hash.substring(0, NIGHT_HEX_DIGITS), 16);
  }

  String describeSeeds() {
    return "seeds of commit %s; --night %d repeats them"
        .formatted(hash.substring(0, DIGITS_SHOWN), nightNumber());
  }
}
