package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import minos.cli.StartupTraining;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The training at the first start")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class StartupTrainingTest {
  @Test
  void does_not_report_its_run_in_a_job_on_GitHub(@TempDir Path folder)
      throws IOException, InterruptedException {
    Path summary = folder.resolve("summary.md");
    List<String> command = new ArrayList<>(PackagedMinos.java(folder));
    command.addAll(List.of("-cp", PackagedMinos.JAR.toString(), StartupTraining.class.getName()));
    command.addAll(List.of(folder.toString(), "../docs/histories"));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("GITHUB_ACTIONS", "true");
    builder.environment().put("GITHUB_STEP_SUMMARY", summary.toString());

    Process training = builder.start();
    String output = new String(training.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(0, training.waitFor(), output);
    assertTrue(output.contains("seed 1"), output);
    assertFalse(Files.exists(summary));
  }
}
