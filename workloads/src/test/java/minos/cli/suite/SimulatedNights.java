package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ci.CiReportFolder;
import minos.results.FileAccessException;
import minos.suite.SuiteReport;
import minos.suite.report.SuiteJson;

/**
 * The nights of a user who tests the reference store in the simulation, and pastes whatever is
 * offered.
 */
final class SimulatedNights {
  private static String suite(String moreDefaults) {
    return """
    suite: night
    defaults: {in: sim, nodes: 3, time: 8s, concurrency: 10, rate: 100, fault-schedule: dense%s}
    matrix:
      - {faults: available, seed: 1..5}
      - {faults: available, nodes: 5, seed: 11..12}
      - {workload: [set, counter, queue, list-append], faults: "partition,kill,pause", seed: 21}
    """
        .formatted(moreDefaults);
  }

  private final Path folder;
  private final Set<String> pasted = new TreeSet<>();
  private List<String> offered = List.of();

  SimulatedNights(Path parent) throws IOException {
    this.folder = Files.createTempDirectory(parent, "nights");
  }

  /** Another user with the same quarantine and the same history. */
  SimulatedNights fork() throws IOException, FileAccessException {
    SimulatedNights copy = new SimulatedNights(folder);
    copy.pasted.addAll(pasted);
    CiReportFolder.copy(folder.resolve("findings"), copy.folder.resolve("findings"));
    return copy;
  }

  SuiteReport play(int night, String... flaws) throws IOException {
    return run(night, List.of(flaws), List.of());
  }

  /** A night that also replays and shrinks. Shrinking would use up any budget. */
  SuiteReport playWithScenarios(int night, String... flaws) throws IOException {
    return run(
        night,
        List.of(flaws),
        List.of(
            "--findings=" + folder.resolve("found"),
            "--budget=" + (flaws.length > 0 ? "45s" : "4m")));
  }

  private SuiteReport run(int night, List<String> flaws, List<String> options) throws IOException {
    String suite =
        suite(flaws.isEmpty() ? "" : ", flaw: \"" + String.join(",", flaws) + "\"")
            + (pasted.isEmpty() ? "" : "quarantine:\n" + String.join("\n", pasted));
    Path report = folder.resolve("report.json");
    List<String> words =
        new ArrayList<>(
            List.of("suite", Files.writeString(folder.resolve("night.yaml"), suite).toString()));
    // With one run at a time, their order does not depend on the machine.
    words.addAll(
        List.of("--night=" + night, "--results=" + folder, "--json=" + report, "--parallel=1"));
    words.addAll(options);
    EmbeddedCommandLine.Result result = EmbeddedCommandLine.execute(words);
    assertTrue(result.exitCode() <= 2, result.text());
    offered = result.text().lines().filter(line -> line.contains("- {finding")).toList();
    return SuiteJson.read("report.json", Files.readString(report));
  }

  void paste() {
    pasted.addAll(offered);
  }

  int pastedLines() {
    return pasted.size();
  }
}
