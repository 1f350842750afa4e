package minos.cli.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import minos.cli.TestCommandLine;
import minos.suite.SuiteReport;
import minos.suite.report.SuiteJson;
import org.junit.jupiter.api.io.TempDir;

/** Runs suites in a folder of their own, and reads what they leave. */
abstract class SuiteTestFolder {
  static final String FOUR =
      """
      suite: four
      matrix:
        - time: 5s
          keys: [2, 3]
          seed: 1..2
      """;

  @TempDir Path folder = Path.of(".");

  TestCommandLine.Result suite(String content, String... options) throws IOException {
    Path file = folder.resolve("s.yaml");
    String calm = content.contains("faults") ? "" : "defaults: {faults: none}\n";
    Files.writeString(file, content + calm);
    return suite(file, options);
  }

  TestCommandLine.Result suite(Path file, String... options) {
    return TestCommandLine.withoutDocker()
        .run(
            Stream.concat(
                    Stream.of(
                        "suite",
                        file.toString(),
                        "--results",
                        folder.resolve("results").toString()),
                    Stream.of(options))
                .toArray(String[]::new));
  }

  SuiteReport report() throws IOException {
    return SuiteJson.read("suite.json", Files.readString(suiteFolder().resolve("suite.json")));
  }

  Path suiteFolder() throws IOException {
    return folder.resolve("results/suites/latest").toRealPath();
  }

  long lines() throws IOException {
    return Files.readAllLines(suiteFolder().resolve("results.jsonl")).size();
  }

  long runs() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("results/raft-kv-register"), 2)) {
      return files.filter(file -> file.endsWith("run.json")).count();
    }
  }
}
