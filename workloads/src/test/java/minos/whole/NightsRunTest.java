package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.host.syscall.SupervisorProbe;
import minos.local.Folders;
import minos.local.LocalProgram;
import minos.outcome.stack.Signature;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("docker") // needs the packaged jar
@DisplayName("Nights with a folder of findings")
@DisplayNameGeneration(ReplaceUnderscores.class)
class NightsRunTest {
  private static final Path STORE =
      Path.of("src/test/programs/failing/log_store.py").toAbsolutePath();
  private static final String UNSYNCED = new Signature("acked-unsynced", List.of()).fingerprint();

  @TempDir private Path folder = Path.of(".");

  /** Each command has empty results, as on a hosted runner. */
  private String minos(int exit, String... words) throws Exception {
    String[] all =
        Stream.concat(Stream.of(words), Stream.of("--findings=" + folder.resolve("found")))
            .toArray(String[]::new);
    try (MinosProcess run =
        MinosProcess.start(Files.createTempDirectory(folder, "job").resolve("results"), all)) {
      assertEquals(exit, run.exit(), run.said());
      return run.said();
    }
  }

  private static void assertHas(String output, String part) {
    assertTrue(output.replaceAll("\\s+", " ").contains(part), output);
  }

  private String simulated(String flaw, String quarantine) throws IOException {
    return Files.writeString(
            folder.resolve("night.yaml"),
"""
suite: night
matrix: {faults: "partition-leader,clock-jump", nodes: 3, time: 10s, seed: 1..4%s}
%s
"""
                .formatted(flaw, quarantine))
        .toString();
  }

  private String describe(String mode, String more) throws IOException {
    return "--program="
        + Files.writeString(
            folder.resolve("store.yaml"),
"""
command: python3 %s {client} {data} %s
ports: [client]
read: {http: "GET http://127.0.0.1:{client}/{key}"}
write: {http: "PUT http://127.0.0.1:{client}/{key}", body: "{value}"}
%s
"""
                .formatted(STORE, mode, more));
  }

  private static String quarantineFrom(String output) {
    return "quarantine:\n"
        + output.lines().filter(line -> line.contains("- {finding:")).findFirst().orElseThrow();
  }

  @Test
  @Tag("nightly")
  void shrink_a_bug_and_look_behind_it_and_see_its_fix_in_shards() throws Exception {
    String first = minos(1, "suite", simulated(", flaw: RD01", ""));
    assertHas(first, "findings: 1 new new");
    assertHas(first, "a former leader answered, after network");

    Path report = folder.resolve("report");
    String second =
        minos(0, "suite", simulated(", flaw: RD01", quarantineFrom(first)), "--report=" + report);
    String link =
        Files.readString(report.resolve("index.html"))
            .replaceFirst("(?s).*>shrunk</dt><dd><a href=\"([^\"]+).*", "$1");
    assertHas(Files.readString(report.resolve(link)), "Shrunk from");
    assertHas(second, "findings: nothing new, 1 known");

    // The cache is lost: the first runs meet the bug, and are repeated without its trigger.
    Folders.delete(folder.resolve("found"));
    assertHas(minos(0, "suite", simulated(", flaw: RD01", quarantineFrom(first))), "quarantined");

    String fixed = simulated("", quarantineFrom(first));
    String shards =
        minos(0, "suite", fixed, "--shard=1/2", "--report=" + folder.resolve("1"))
            + minos(0, "suite", fixed, "--shard=2/2", "--report=" + folder.resolve("2"));
    assertFalse(shards.contains("remove its quarantine"), "the other shard may have seen it");
    assertHas(minos(0, "merge", folder + "/1", folder + "/2"), "findings: nothing new, 1 gone");

    String broken = simulated(", flaw: RD01", quarantineFrom(first));
    assertHas(
        minos(1, "suite", broken, "--shard=1/1", "--budget=15s", "--report=" + folder.resolve("3")),
        "returned");
    try (MinosProcess merge =
        MinosProcess.start(folder.resolve("merged"), "merge", folder + "/3")) {
      assertEquals(254, merge.exit(), merge.said());
      assertHas(merge.said(), "give merge the --findings of the shards");
    }
  }

  @Test
  @Tag("nightly")
  void find_a_store_that_forgets_behind_the_quarantine_of_a_missing_fsync() throws Exception {
    assumeTrue(
        LocalProgram.find("python3").isPresent()
            && SupervisorProbe.local().whyCannotWatchFileCalls().isEmpty());
    String suite =
        Files.writeString(
                folder.resolve("night.yaml"),
                "suite: night\n"
                    + "matrix: {faults: power-loss, fault-interval: 1s, time: 3s, seed: 1..2}")
            .toString();

    String first = minos(1, "suite", suite, describe("no-sync", ""));
    assertHas(first, "findings: 1 new new " + UNSYNCED);
    assertFalse(
        Files.readString(folder.resolve("found/" + UNSYNCED + "/scenario.json")).contains("\"/"));
    // Unknown, since the accepted bug ends every case.
    assertHas(
        minos(2, "suite", suite, describe("no-sync", quarantineFrom(first))),
        "findings: nothing new, 1 known");
    assertHas(
        minos(1, "suite", suite, describe("forgets", quarantineFrom(first))),
        "a node restarted, and answered without it");
  }

  @Test
  @Tag("nightly")
  void draw_only_the_marked_variables_that_the_user_has_not_chosen() throws Exception {
    String store =
        describe(
            "correct", "variables: {a: {vary: [1, 2]}, b: {vary: [1, 2]}, sync: [always, never]}");

    String commands =
        minos(0, "suite", "store-night", store, "--var=b=2", "--shard=1/20", "--list");

    assertEquals(
        Set.of("--var a=1,b=2", "--var a=2,b=2"),
        Pattern.compile("--var \\S+")
            .matcher(commands)
            .results()
            .map(it -> it.group())
            .collect(Collectors.toSet()));
  }
}
