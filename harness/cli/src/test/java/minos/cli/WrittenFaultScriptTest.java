package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import minos.fault.FaultRecord;
import minos.results.FaultsJson;
import minos.results.RunFolder;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A fault script that a user has written")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WrittenFaultScriptTest {
  @Test
  void makes_the_run_last_until_its_last_healing(@TempDir Path folder) throws Exception {
    Path script =
        Files.writeString(
            folder.resolve("script.json"),
            """
            {"schemaVersion": 1, "faults": [
              {"fault": "kill-n1", "askedNanos": 2000000000, "healedNanos": 40000000000}]}
            """);
    String command =
        "run --in sim --seed 1 --rate 5 --fault-script " + script + " --results " + folder;

    TestCommandLine.Result result = TestCommandLine.withoutDocker().run(command.split(" ", -1));

    FaultRecord kill = FaultsJson.readRecords(RunFolder.open(folder, "latest")).getFirst();
    assertEquals(40, Objects.requireNonNull(kill.healedNanos()) / 1_000_000_000, result.out());
  }
}
