package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import minos.time.Durations;
import org.codehaus.groovy.ast.ClassNode;
import org.codehaus.groovy.ast.expr.MethodCallExpression;
import org.codehaus.groovy.ast.stmt.ExpressionStatement;
import org.codehaus.groovy.ast.stmt.Statement;
import org.codehaus.groovy.control.CompilationFailedException;
import org.codehaus.groovy.control.CompilationUnit;
import org.codehaus.groovy.control.Phases;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** As far as can be told without the CI systems: their keys, what refers to what, and syntax. */
@DisplayName("The files for CI systems in docs/ci")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CiFilesTest {
  private static final Path CI = Path.of("..", "docs", "ci");

  private static final Set<String> GITHUB_JOB =
      Set.of("if", "needs", "permissions", "runs-on", "timeout-minutes", "strategy", "steps");
  private static final Set<String> GITHUB_STEP = Set.of("if", "uses", "with", "run", "env");
  private static final Set<String> GITLAB_JOB =
      Set.of("rules", "timeout", "script", "artifacts", "parallel", "retry", "needs", "cache");

  @Test
  void have_only_keys_that_GitHub_Actions_knows_and_jobs_that_are_there() throws IOException {
    JsonNode workflow = new YAMLMapper().readTree(CI.resolve("github-actions.yml").toFile());

    assertEquals(Set.of("name", "on", "env", "jobs"), keys(workflow));
    for (JsonNode job : workflow.path("jobs")) {
      assertTrue(GITHUB_JOB.containsAll(keys(job)), job::toString);
      assertTrue(job.path("runs-on").isString() && job.path("steps").size() >= 3, job::toString);
      assertTrue(!job.has("needs") || workflow.path("jobs").has(job.path("needs").asString()));
      for (JsonNode step : job.path("steps")) {
        assertTrue(GITHUB_STEP.containsAll(keys(step)), step::toString);
        assertTrue(step.has("run") != step.has("uses"), step::toString);
        assertTrue(step.path("uses").asString("actions/x@v1").matches("actions/[a-z/-]+@v\\d+"));
      }
    }
  }

  @Test
  void let_gh_create_issues_in_a_private_repository() throws IOException {
    JsonNode workflow = new YAMLMapper().readTree(CI.resolve("github-actions.yml").toFile());

    assertEquals("read", workflow.at("/jobs/answer/permissions/contents").asString());
    assertEquals("write", workflow.at("/jobs/answer/permissions/issues").asString());
  }

  @Test
  void have_only_keys_that_GitLab_knows_and_jobs_that_are_there() throws IOException {
    JsonNode pipeline = new YAMLMapper().readTree(CI.resolve("gitlab-ci.yml").toFile());

    assertEquals(
        Set.of("image", "variables", "default", "gate", "night", "answer"), keys(pipeline));
    for (String name : List.of("gate", "night", "answer")) {
      JsonNode job = pipeline.path(name);
      assertTrue(GITLAB_JOB.containsAll(keys(job)), job::toString);
      assertEquals(1, job.path("script").size(), name);
      assertTrue(job.at("/artifacts/reports/junit").asString().endsWith("/junit.xml"), name);
      job.path("needs").forEach(other -> assertTrue(pipeline.has(other.asString()), name));
    }
  }

  @Test
  void have_a_night_that_ends_before_a_hosted_runner_of_GitLab_stops_it() throws IOException {
    JsonNode night = new YAMLMapper().readTree(CI.resolve("gitlab-ci.yml").toFile()).path("night");
    Matcher budget = Pattern.compile("--budget (\\S+)").matcher(lines(night.path("script")));

    assertEquals("3 hours", night.path("timeout").asString());
    assertTrue(budget.find());
    assertTrue(Durations.parse(budget.group(1)).toMinutes() <= 150, "leave time for the report");
  }

  @Test
  @Tag("long")
  void have_a_Jenkinsfile_that_is_Groovy_and_a_declarative_pipeline() throws IOException {
    String file = Files.readString(CI.resolve("Jenkinsfile"));

    List<Statement> statements = parsed(file);

    MethodCallExpression first =
        (MethodCallExpression) ((ExpressionStatement) statements.getFirst()).getExpression();
    assertEquals("pipeline", first.getMethodAsString());
    assertThrows(CompilationFailedException.class, () -> parsed(file.replace("post {", "post (")));
  }

  @Test
  void have_a_Jenkinsfile_that_saves_and_restores_only_the_findings_of_nights() throws IOException {
    String file = Files.readString(CI.resolve("Jenkinsfile"));
    String night = file.substring(file.indexOf("stage('night')"), file.indexOf("\n  post {"));
    Pattern saving = Pattern.compile("archiveArtifacts .*minos-findings");

    assertTrue(file.contains("%MINOS_NIGHT=true"));
    assertTrue(file.contains("lastWithArtifacts(), parameters: 'MINOS_NIGHT=true'"));
    assertTrue(night.contains("when { expression { params.MINOS_NIGHT } }"), night);
    assertTrue(saving.matcher(night).find(), night);
    assertEquals(1, saving.matcher(file).results().count());
  }

  @Tag("long")
  @Test
  @Tag("nightly")
  void install_Minos_in_GitLab_and_leave_a_report_that_can_be_merged(@TempDir Path folder)
      throws Exception {
    JsonNode pipeline = new YAMLMapper().readTree(CI.resolve("gitlab-ci.yml").toFile());
    String install = lines(pipeline.at("/default/before_script"));
    CiMachine machine = CiMachine.in(folder);
    Map<String, String> shard =
        Map.of("CI_NODE_INDEX", "1", "CI_NODE_TOTAL", "1", "CI_PIPELINE_IID", "7");

    CiMachine.Result gate =
        machine.run(install + lines(pipeline.at("/gate/script")).strip() + " --list", Map.of());
    assertEquals(0, gate.code(), gate::output);
    assertTrue(gate.output().contains(" run --system exec "), gate::output);

    CiMachine.Result night = machine.run(install + quick(pipeline.at("/night/script")), shard);
    assertEquals(0, night.code(), night::output);
    CiMachine.Result answer = machine.run(install + lines(pipeline.at("/answer/script")), shard);
    assertEquals(0, answer.code(), answer::output);
    assertTrue(answer.output().contains("quick: VALID: 1 passed"), answer::output);
    assertTrue(machine.has("minos-findings/nights.json"));
    assertTrue(machine.has("minos-report/index.html") && machine.has("minos-report/junit.xml"));
  }

  @Test
  @Tag("long")
  void install_Minos_on_GitHub_and_name_suites_that_it_has(@TempDir Path folder) throws Exception {
    JsonNode workflow = new YAMLMapper().readTree(CI.resolve("github-actions.yml").toFile());
    CiMachine machine = CiMachine.in(folder);

    for (String job : List.of("gate", "night")) {
      StringBuilder script = new StringBuilder();
      workflow.at("/jobs/" + job + "/steps").forEach(step -> script.append(run(step)));
      CiMachine.Result result =
          machine.run(
              script.toString().replaceAll("\\$\\{\\{[^}]*}}", "1").strip() + " --list",
              Map.of("GITHUB_PATH", folder.resolve("path").toString()));
      assertEquals(0, result.code(), result::output);
      assertTrue(result.output().contains(" run --system exec "), result::output);
    }
  }

  @Tag("long")
  @Test
  @Tag("nightly")
  void install_Minos_in_Jenkins_and_name_suites_that_it_has(@TempDir Path folder) throws Exception {
    String file = Files.readString(CI.resolve("Jenkinsfile"));
    CiMachine machine = CiMachine.in(folder);

    String install =
        Pattern.compile("sh '(.*)'")
            .matcher(file)
            .results()
            .map(it -> it.group(1) + "\n")
            .collect(Collectors.joining());
    List<String> judged =
        Pattern.compile("judge\\('(.*)'\\)")
            .matcher(file)
            .results()
            .map(it -> it.group(1))
            .toList();
    assertEquals(2, judged.size());
    for (String command : judged) {
      CiMachine.Result result = machine.run(install + command + " --list", Map.of());
      assertEquals(0, result.code(), result::output);
      assertTrue(result.output().contains(" run --system exec "), result::output);
    }
  }

  /** What GitHub runs in a step, with the path that earlier steps have made. */
  static String run(JsonNode step) {
    return step.has("run")
        ? "[ ! -f \"$GITHUB_PATH\" ] || export PATH=\"$(tail -n 1 $GITHUB_PATH):$PATH\"\n"
            + step.path("run").asString().strip()
            + "\n"
        : "";
  }

  private static String lines(JsonNode script) {
    return StreamSupport.stream(script.spliterator(), false)
        .map(line -> line.asString() + "\n")
        .collect(Collectors.joining());
  }

  private static String quick(JsonNode script) {
    return lines(script).replaceAll("store-(gate|night)", "quick.yaml");
  }

  private static List<Statement> parsed(String groovy) {
    CompilationUnit unit = new CompilationUnit();
    unit.addSource("Jenkinsfile", groovy);
    unit.compile(Phases.CONVERSION);
    ClassNode script = unit.getAST().getClasses().getFirst();
    return script.getModule().getStatementBlock().getStatements();
  }

  private static Set<String> keys(JsonNode object) {
    Set<String> keys = new HashSet<>();
    object.propertyNames().forEach(keys::add);
    return keys;
  }
}
