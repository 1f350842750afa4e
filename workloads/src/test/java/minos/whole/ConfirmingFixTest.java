package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.cli.EmbeddedCommandLine;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.history.Op;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.Scenario;
import minos.run.OpScript;
import minos.systems.InstalledInterpreter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The replay that confirms a fix")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class ConfirmingFixTest {
  private static final String STORE =
      """
      command: python3 forgetful.py {client} {number} {members...}
      ports: [client]
      member: http://127.0.0.1:{client}
      read: {http: "GET http://{address}:{client}/{key}", absent: 404}
      write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
      promises: {faults: [partition, pause]}
      """;

  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest
  @CsvSource({"'', 18 18 18 30 30", "--times=4, 40 40 40 40"})
  void shares_the_rounds_among_one_long_and_some_short_runs_unless_it_measures_a_rate(
      String option, String seconds) throws Exception {
    Scenario scenario =
        roundsOfPauses("--time=40s").with(new Scenario.Measured(20, 14, List.of(), List.of()));

    String output = replay(0, scenario, option);

    assertTrue(output.endsWith("fixed\n"), output);
    assertEquals(
        Stream.of(seconds.split(" ")).map(Long::valueOf).map(Duration::ofSeconds).toList(),
        timesOfReplays().stream().sorted().toList());
  }

  @ParameterizedTest
  @CsvSource({"6, 0, 4 runs with 31 rounds", "900, 2, min-rounds is 900"})
  void passes_only_after_as_many_rounds_as_its_failures_needed(
      int rounds, int exitCode, String text) throws Exception {
    Scenario scenario = roundsOfPauses("--time=4s --set=min-rounds=" + rounds);

    String output = replay(exitCode, scenario, "");

    assertTrue(output.replaceAll("\\s+", " ").contains(text), output);
  }

  @ParameterizedTest
  @CsvSource({
    ", 1, with newly drawn faults: contradiction",
    "00000000, 0, they showed another one"
  })
  void fails_if_drawn_faults_show_the_bug_that_the_script_misses(
      @Nullable String finding, int exitCode, String text) throws Exception {
    minos.run.Test tooShort =
        rounds("partition-leader", Duration.ofMillis(1), "--time=4s --flaw=RD01");

    String output =
        replay(exitCode, Scenario.of(tooShort, 10, 10, Optional.ofNullable(finding)), "");

    assertTrue(output.contains(text), output);
  }

  private Scenario roundsOfPauses(String options) throws Exception {
    minos.run.Test test = rounds("pause-leader", Duration.ofSeconds(2), "--rate=20 " + options);
    return Scenario.of(test, 10, 10, Optional.empty());
  }

  private minos.run.Test rounds(String fault, Duration length, String options) throws Exception {
    minos.run.Test test = testOfRun("--in=sim --nodes=3 " + options);
    var entry =
        new FaultScript.Entry(
            Fault.byLabel(fault).orElseThrow(), 0, OptionalLong.of(length.toNanos()));
    var rounds = Optional.of(new FaultScript("shrunk", List.of(entry), /* repeats= */ true));
    return test.with(test.faults().withScript(rounds));
  }

  @Test
  void finds_under_load_the_bug_that_recorded_operations_miss() throws Exception {
    String unused = InstalledInterpreter.needed("python3");
    Files.copy(
        Path.of("src/test/resources/minos/whole/forgetful.py"), folder.resolve("forgetful.py"));
    Files.writeString(folder.resolve("bugs"), "");
    Path store = Files.writeString(folder.resolve("store.yaml"), STORE);
    minos.run.Test test = testOfRun("--time=1s --nodes=1 --workload=read-write --program=" + store);
    Op write = new Op(0, 0, 0, Op.Type.INVOKE, "write", 1L, 5L, Map.of());
    Op read = new Op(1, 100_000_000, 0, Op.Type.INVOKE, "read", 1L, null, Map.of());
    var operations = new OpScript(List.of(write, read), List.of(read));
    Scenario scenario =
        Scenario.of(test.with(test.clients().withOps(operations)), 10, 10, Optional.empty());
    Files.writeString(folder.resolve("bugs"), "drop");

    String counted = replay(0, scenario, "--times=4");
    String underLoad = replay(1, scenario, "");

    assertFalse(counted.contains("fixed"), counted);
    assertTrue(underLoad.contains("0 of 4 now"), underLoad);
    assertTrue(underLoad.contains("under load, 1 of 1 runs failed"), underLoad);
  }

  private minos.run.Test testOfRun(String options) throws Exception {
    Path results = folder.resolve("first");
    String unused = minos(0, "run --faults=none --seed=1 --results=" + results, options);
    return RunInfo.read(new RunFolder(results.resolve("latest"))).test();
  }

  private String replay(int exitCode, Scenario scenario, String option) throws IOException {
    Path file = Files.writeString(folder.resolve("scenario.json"), scenario.toJson());
    return minos(
        exitCode, "replay %s --results=%s".formatted(file, folder.resolve("replays")), option);
  }

  private List<Duration> timesOfReplays() throws Exception {
    List<Duration> times = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder.resolve("replays"))) {
      for (Path run : files.filter(it -> it.endsWith("run.json")).map(Path::getParent).toList()) {
        times.add(RunInfo.read(new RunFolder(run)).test().time());
      }
    }
    return times;
  }

  private static String minos(int exitCode, String command, String options) {
    EmbeddedCommandLine.Result result =
        EmbeddedCommandLine.execute(List.of((command + " " + options).split(" ")));
    assertEquals(exitCode, result.exitCode(), result.text());
    return result.text();
  }
}
