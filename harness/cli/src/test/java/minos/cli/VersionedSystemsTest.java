package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A store with versions")
@DisplayNameGeneration(ReplaceUnderscores.class)
class VersionedSystemsTest {
  @TempDir private Path results = Path.of(".");

  @Test
  void sets_the_defaults_of_options_and_the_stored_command_has_them_all() throws IOException {
    TestCommandLine.Result run = run("--system", "kv", "--seed", "1");

    assertTrue(run.out().startsWith("kv@1.0 x3 in sim"), run.out());
    assertTrue(run.out().contains(" run --system kv@1.0 --seed 1\n"), run.out());
    assertTrue(
        Files.readString(results.resolve("latest/minos.log"))
            .contains(
                " run --in sim --system kv@1.0 --workload register --nodes 3 --faults kill --time"
                    + " 2s --concurrency 10 --rate 100 --keys 1 --set availability=0.1,colour=red"
                    + " --seed 1\n"),
        run.out());
  }

  @Test
  void has_its_latency_only_as_processes() {
    TestCommandLine.Result run = run("--system", "kv", "--in", "sim", "--seed", "1");

    assertFalse(run.out().contains("--latency"), run::toString);
    assertEquals("", run.err());
  }

  @Test
  void leaves_options_to_the_user_and_its_faults_too_if_the_user_chooses_a_schedule() {
    TestCommandLine.Result run =
        run("--system", "kv@1.0", "--nodes", "5", "--fault-schedule", "rotation");

    assertTrue(run.out().startsWith("kv@1.0 x5 in sim"), run.out());
    assertTrue(run.out().contains("partition,kill,pause, 2s"), run.out());
  }

  @Test
  void keeps_the_settings_that_the_user_does_not_set() {
    TestCommandLine.Result run = run("--system", "kv", "--set", "colour=blue");

    assertTrue(run.out().contains("--set availability=0.1,colour=blue"), run.out());
  }

  @Test
  void is_refused_with_the_versions_that_there_are() {
    TestCommandLine.Result run = run("--system", "kv@2.0");

    assertEquals(ExitCode.BAD_ARGUMENTS, run.code());
    assertEquals("minos: --system kv@2.0: unknown version (known: 1.0)\n", run.err());
  }

  @Test
  void is_refused_with_fewer_nodes_than_it_needs() {
    TestCommandLine.Result run = run("--system", "kv", "--nodes", "1");

    assertEquals(ExitCode.BAD_ARGUMENTS, run.code());
    assertEquals("minos: --nodes 1: kv@1.0 needs at least 3 nodes\n", run.err());
  }

  @Test
  void is_suggested_for_a_similar_name() {
    assertEquals(
        "minos: unknown system 'kw'; did you mean 'kv'? (known: raft-kv, kv)\n",
        run("--system", "kw").err());
    assertEquals(
        "minos: unknown system 'kw@1.0'; did you mean 'kv@1.0'? (known: raft-kv, kv@1.0)\n",
        run("--system", "kw@1.0").err());
  }

  @Test
  void is_named_with_its_known_bug_only_if_the_run_is_not_valid() {
    TestCommandLine.Result valid = run("--system", "kv", "--seed", "1", "--faults", "none");
    // Its cluster has no nodes, so faults cannot be proven.
    TestCommandLine.Result unknown = run("--system", "kv", "--seed", "1", "--faults", "kill");

    assertFalse(valid.out().contains("known bug"), valid.out());
    assertTrue(
        unknown.out().contains("  known bug: all is wrong\n             https://example.org/1\n"),
        unknown.out());
  }

  private TestCommandLine.Result run(String... options) {
    String[] words = new String[options.length + 3];
    words[0] = "run";
    System.arraycopy(options, 0, words, 1, options.length);
    words[options.length + 1] = "--results";
    words[options.length + 2] = results.toString();
    return TestCommandLine.withoutDocker().run(words);
  }
}
