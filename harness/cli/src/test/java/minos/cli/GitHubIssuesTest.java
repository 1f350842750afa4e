package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a stand-in for {@code gh}, which only records its calls. */
@DisplayName("The script that keeps issues on GitHub")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class GitHubIssuesTest {
  private static final Path SCRIPT = Path.of("../../docs/ci/github-issues.sh").toAbsolutePath();
  private static final String GH =
"""
#!/bin/sh
case "$1 $2" in
  "api --paginate") cat issues.json ;;
  issue*) echo "$@" ;;
esac
""";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
new      | 99999999 | open   | issue create --label minos --title kv:  all  (id) [11111111] --body-file ./1/README.md
known    | 11111111 | open   | ''
known    | 11111111 | closed | ''
known    | 22222222 | open   | issue edit 7 --title kv:  all  (id) [11111111] --body-file ./1/README.md
gone     | 11111111 | open   | issue close 7 --comment $(id)
gone     | 11111111 | closed | ''
gone     | 99999999 | open   | ''
returned | 11111111 | closed | issue reopen 7 --comment $(id)
""")
  void changes_only_what_differs_from_the_folder(
      String status, String inTitle, String state, String calls, @TempDir Path folder)
      throws IOException {
    assumeTrue(LocalProgram.find("jq").isPresent(), "jq is not installed");
    assertTrue(Files.writeString(folder.resolve("gh"), GH).toFile().setExecutable(true));
    // Two pages. GitHub lists pull requests among the issues.
    Files.writeString(
        folder.resolve("issues.json"),
"""
[{"number": 3, "state": "open", "title": "Fix [11111111]", "pull_request": {}}]
[{"number": 7, "state": "%s", "title": "kv: crash [%s]"}]
"""
            .formatted(state, inTitle));
    Path finding = Files.createDirectory(folder.resolve("1"));
    Files.writeString(finding.resolve("README.md"), "$(id)");
    Files.writeString(
        finding.resolve("finding.json"),
"""
{"fingerprint": "11111111", "formerly": "22222222", "status": "%s", "store": "kv", "title": "@all $(id)"}
"""
            .formatted(status));

    CommandResult result =
        LocalProgram.of("bash", "-c", "bash \"$0\" . 2>&1; echo exit $?", SCRIPT.toString())
            .inFolder(folder)
            .withEnvironment("PATH", folder + ":" + System.getenv("PATH"))
            .run(Duration.ofSeconds(30));

    assertEquals((calls + "\nexit 0").strip(), result.output().strip());
  }
}
