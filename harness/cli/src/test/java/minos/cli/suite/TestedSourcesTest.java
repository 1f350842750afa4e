package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import minos.local.LocalProgram;
import minos.results.FileAccessException;
import minos.suite.SampleCases;
import minos.suite.SuiteCase;
import minos.suite.SuitePlan;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The sources that a suite tests")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TestedSourcesTest {
  @TempDir private Path folder = Path.of(".");

  private TestedSources after(String command) throws FileAccessException {
    assertEquals(
        0,
        LocalProgram.of("sh", "-c", command)
            .inFolder(folder)
            .run(Duration.ofSeconds(30))
            .exitCode());
    SuiteCase testCase = SampleCases.real("a", 1).with("program", folder + "/minos.yaml");
    return TestedSources.of(new SuitePlan("s", List.of(testCase)), folder.resolve("found"));
  }

  @Test
  void change_with_a_file_that_the_description_names() throws Exception {
    TestedSources first = after("echo 'command: ./server {data}' >minos.yaml; echo 1 >server");

    assertEquals(first, after("echo 1 >notes"));
    assertNotEquals(first, after("echo 2 >server"));
  }

  @Test
  void change_with_a_module_beside_a_script() throws Exception {
    TestedSources first =
        after("echo 'command: python3 kv.py' >minos.yaml; echo 1 >kv.py; mkdir raft");

    assertNotEquals(first, after("echo 1 >raft/log.py"));
  }

  @Test
  void change_with_each_uncommitted_edit_except_in_the_findings() throws Exception {
    assumeTrue(LocalProgram.find("git").isPresent());
    TestedSources committed =
        after(
            "mkdir found; touch minos.yaml a.go found/x; git init -q; git add .; git -c user.name=t"
                + " -c user.email=t@example.org commit -qm t");

    assertEquals(committed, after("echo 1 >found/x"));
    TestedSources edited = after("echo 1 >a.go");
    assertEquals(committed.commit().orElseThrow() + "-dirty", edited.commit().orElseThrow());
    assertNotEquals(edited, after("echo 2 >a.go"));
  }
}
