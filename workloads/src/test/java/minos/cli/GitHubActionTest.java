package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

@DisplayName("The action for GitHub")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class GitHubActionTest {
  @Test
  void fails_with_Minos_and_has_a_report_even_then(@TempDir Path folder) throws Exception {
    JsonNode action = new YAMLMapper().readTree(Path.of("..", "action.yml").toFile());
    CiMachine machine = CiMachine.in(folder);
    Map<String, String> inputs = new HashMap<>();
    action
        .path("inputs")
        .properties()
        .forEach(input -> inputs.put(input.getKey(), input.getValue().path("default").asString()));
    inputs.put("program", "minos.yaml");
    inputs.put("report", "build/minos-report");
    inputs.put("options", "--nodes 0 --budget 1m");
    inputs.put("url", machine.release().toUri() + "minos-0.7.0-linux-x64.tar.gz");
    Map<String, String> variables = new HashMap<>();
    variables.put("RUNNER_TEMP", folder.resolve("temp").toString());
    variables.put("GITHUB_PATH", folder.resolve("path").toString());
    variables.put("GITHUB_OUTPUT", folder.resolve("outputs").toString());
    StringBuilder script = new StringBuilder();
    for (JsonNode step : action.at("/runs/steps")) {
      step.path("env")
          .properties()
          .forEach(entry ->
              variables.put(entry.getKey(), filled(entry.getValue().asString(), inputs, folder)));
      script.append(step.has("if") ? "" : CiFilesTest.run(step));
    }

    CiMachine.Result result = machine.run(script.toString(), variables);

    assertEquals(254, result.code(), result::output);
    assertTrue(result.output().contains("must be at least 1"), result::output);
    assertTrue(machine.has("build/minos-report/junit.xml"), result::output);
    assertEquals(
        "name=build-minos-report", Files.readAllLines(folder.resolve("outputs")).getFirst());
    assertEquals("artifact", action.at("/runs/steps/0/id").asString());
    assertEquals(
        "${{ steps.artifact.outputs.name }}", action.at("/runs/steps/4/with/name").asString());
  }

  @ParameterizedTest
  @CsvSource({
    "X64, X64, /jdk-25",
    "ARM64, X64, /jdk-25",
    "ARM64, arm64, /jdk-25",
    "ARM64, ARM64, /jdk-25",
    "ARM64, X64, ''"
  })
  void builds_with_the_JDK_of_the_architecture(
      String architecture, String suffix, String jdk, @TempDir Path folder) throws Exception {
    JsonNode action = new YAMLMapper().readTree(Path.of("..", "action.yml").toFile());
    Path environment = Files.createFile(folder.resolve("environment"));
    Map<String, String> variables = new HashMap<>();
    variables.put("RUNNER_ARCH", architecture);
    variables.put("JAVA_HOME", "/jdk-17");
    for (String inherited : List.of("X64", "ARM64", "arm64")) {
      variables.put("JAVA_HOME_25_" + inherited, "");
    }
    variables.put("JAVA_HOME_25_" + suffix, jdk);
    variables.put("MINOS_URL", "");
    variables.put("GITHUB_ENV", environment.toString());
    variables.put("GITHUB_PATH", folder.resolve("path").toString());

    CiMachine.Result result =
        CiMachine.in(folder).run(CiFilesTest.run(action.at("/runs/steps/1")), variables);

    assertEquals(0, result.code(), result::output);
    assertEquals(jdk.isEmpty() ? "" : "MINOS_JAVA_HOME=/jdk-25\n", Files.readString(environment));
  }

  @Test
  void keeps_the_report_under_another_name_if_the_first_is_taken() throws IOException {
    JsonNode steps = actionSteps();

    assertTrue(steps.at("/4/continue-on-error").asBoolean());
    assertEquals(
        "always() && steps.%s.outcome == 'failure'".formatted(steps.at("/4/id").asString()),
        steps.at("/5/if").asString());
    assertEquals(steps.at("/4/with/path"), steps.at("/5/with/path"));
    assertTrue(
        steps.at("/5/with/name").asString().endsWith("${{ steps.artifact.outputs.suffix }}"));
  }

  @ParameterizedTest
  @CsvSource({
    "schedule, store-night, '', --budget 5h --night 7",
    "schedule, nightly, '', --budget 5h --night 7",
    "schedule, store-gate, '', --night 7",
    "schedule, store-night, --night 3, --budget 5h --night 3",
    "schedule, store-night, --budget=1h, --night 7 --budget=1h",
    "schedule, store-night, @options.txt, --night 7 @options.txt",
    "schedule, quick.yaml, '', --night 7",
    "schedule, seeded.yaml, '', ''",
    "workflow_dispatch, store-night, '', --budget 5h --night 7",
    "workflow_dispatch, store-gate, '', ''",
    "pull_request, store-gate, '', ''",
    "pull_request, store-night, '', --budget 5h"
  })
  void gives_a_night_the_seeds_and_the_budget_that_the_user_left_open(
      String event, String suite, String options, String expected, @TempDir Path folder)
      throws Exception {
    CiMachine machine = CiMachine.in(folder);
    Files.writeString(machine.checkout().resolve("seeded.yaml"), "suite: s\nseeds: commit\n");
    Files.writeString(machine.checkout().resolve("options.txt"), "--budget 1h # --night 3\n");
    Map<String, String> variables = new HashMap<>();
    variables.put("GITHUB_EVENT_NAME", event);
    variables.put("GITHUB_RUN_NUMBER", "7");
    variables.put("MINOS_SUITE", suite);
    variables.put("MINOS_OPTIONS", options);
    String script = "minos() { echo \"$@\"; }\n" + actionSteps().at("/3/run").asString();

    CiMachine.Result result = machine.run(script, variables);

    assertEquals(0, result.code(), result::output);
    assertEquals(expected, result.output().replaceFirst(".* \\.minos-findings", "").strip());
  }

  @Test
  void lets_jobs_restore_their_own_findings_or_the_most_similar(@TempDir Path folder)
      throws Exception {
    CiMachine machine = CiMachine.in(folder);
    CacheKeys three = cacheKeys(machine, "night", "{nodes: 3}", "");
    CacheKeys five = cacheKeys(machine, "night", "{nodes: 5}", "");
    CacheKeys otherOptions = cacheKeys(machine, "night", "{nodes: 5}", "--in docker");
    CacheKeys otherJob = cacheKeys(machine, "weekend", "{nodes: 5}", "");
    String ofEarlierAction = "minos-findings-exec-minos.yaml-6-123";
    List<String> saved = new ArrayList<>(List.of(ofEarlierAction));
    assertEquals(ofEarlierAction, three.restoredFrom(saved));

    List<CacheKeys> nights = List.of(three, five, otherOptions, otherJob);
    nights.forEach(night -> saved.add(night.key()));

    nights.forEach(night -> assertEquals(night.key(), night.restoredFrom(saved)));
    CacheKeys edited = cacheKeys(machine, "night", "{nodes: 5}", "--budget 1h");
    assertEquals(otherOptions.key(), edited.restoredFrom(saved));
    assertEquals(three.key(), cacheKeys(machine, "gate", "{nodes: 3}", "").restoredFrom(saved));
    assertEquals(otherJob.key(), cacheKeys(machine, "gate", "null", "").restoredFrom(saved));
  }

  /** The key under which a job saves its findings, and the prefixes by which it restores them. */
  private record CacheKeys(String key, List<String> prefixes) {
    /** GitHub's choice among the saved keys, of which the last is the newest. */
    String restoredFrom(List<String> saved) {
      return prefixes.stream()
          .flatMap(prefix -> saved.reversed().stream().filter(it -> it.startsWith(prefix)))
          .findFirst()
          .orElseThrow();
    }
  }

  private static CacheKeys cacheKeys(CiMachine machine, String job, String matrix, String options)
      throws IOException, InterruptedException {
    JsonNode steps = actionSteps();
    Path folder = machine.checkout();
    Path outputs = Files.writeString(folder.resolve("outputs"), "");
    Map<String, String> variables = new HashMap<>();
    variables.put("GITHUB_OUTPUT", outputs.toString());
    variables.put("GITHUB_JOB", job);
    variables.put("MINOS_MATRIX", matrix);
    variables.put("MINOS_OPTIONS", options);
    CiMachine.Result result = machine.run(steps.at("/0/run").asString(), variables);
    assertEquals(0, result.code(), result::output);

    Map<String, String> values =
        new HashMap<>(Map.of("system", "exec", "program", "minos.yaml", "github.run_id", "7"));
    for (String line : Files.readAllLines(outputs)) {
      String[] output = line.split("=", 2);
      values.put("steps.artifact.outputs." + output[0], output[1]);
    }
    return new CacheKeys(
        filled(steps.at("/6/with/key").asString(), values, folder),
        filled(steps.at("/2/with/restore-keys").asString(), values, folder).lines().toList());
  }

  private static JsonNode actionSteps() throws IOException {
    return new YAMLMapper().readTree(Path.of("..", "action.yml").toFile()).at("/runs/steps");
  }

  /** GitHub's expressions, as far as the action has any. */
  private static String filled(String text, Map<String, String> inputs, Path folder) {
    Matcher expression = Pattern.compile("\\$\\{\\{ (.*?) }}").matcher(text);
    return expression.replaceAll(found ->
        Matcher.quoteReplacement(
            switch (found.group(1)) {
              case "runner.temp" -> folder.resolve("temp").toString();
              case "toJSON(matrix)" -> "null";
              case "github.token" -> "none";
              case "github.action_path" -> folder.toString();
              default ->
                  Objects.requireNonNull(
                      inputs.get(found.group(1).replaceFirst("^inputs\\.", "")), found.group());
            }));
  }
}
