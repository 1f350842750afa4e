package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cli.suite.CaseParser;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@DisplayName("What docs/ says of suites")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class SuiteDocsTest {
  private static final Path DOCS = Path.of("..", "docs");
  private static final Pattern COMMAND = Pattern.compile("minos ((?:suite|merge)(?: [^'\\n`]*)?)");

  /** What a CI system or its shell puts a value in for. */
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{\\{.*?}}|\\$\\(.*?\\)|\\$\\w+");

  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "suites.md",
        "ci/github-actions.yml",
        "ci/gitlab-ci.yml",
        "ci/Jenkinsfile",
        "../README.md"
      })
  void has_commands_whose_options_exist(String file) throws IOException {
    List<String> commands = new ArrayList<>();
    Matcher matcher = COMMAND.matcher(Files.readString(DOCS.resolve(file)));
    while (matcher.find()) {
      String words = VARIABLE.matcher(matcher.group(1)).replaceAll("1").replace(" ...", "");
      commands.add(words.replaceFirst("\\s+#.*", "").strip());
    }

    CommandLine line =
        Main.fullCommandLine(Console.standard(Map.of()), InstalledExtensions.fromClassPath());
    commands.forEach(command -> {
      CommandLine.ParseResult unused = line.parseArgs(command.split(" +", -1));
    });
    assertTrue(!commands.isEmpty(), file);
  }

  @Test
  void shows_a_suite_that_can_be_run() throws IOException {
    String page = Files.readString(DOCS.resolve("reference/suite-files.md"));
    Files.writeString(
        folder.resolve("mine.yaml"),
        page.substring(page.indexOf("```yaml\n") + 8, page.indexOf("```\n\nKeys of")));
    Files.copy(Path.of("suites", "canary.yaml"), folder.resolve("canary.yaml"));

    EmbeddedCommandLine.Result result =
        EmbeddedCommandLine.execute(
            List.of("suite", folder.resolve("mine.yaml").toString(), "--list"));

    assertEquals(0, result.exitCode(), result::text);
    assertTrue(result.text().lines().count() > 20, result::text);
  }

  @Test
  void has_a_schema_with_the_options_of_a_case() throws IOException {
    JsonNode schema = new ObjectMapper().readTree(DOCS.resolve("suite-file.schema.json").toFile());
    Set<String> options = new TreeSet<>();

    schema.at("/$defs/options/properties").properties().forEach(it -> options.add(it.getKey()));

    assertEquals(new TreeSet<>(CaseParser.optionNames()), options);
  }

  @Test
  void has_a_schema_that_names_every_field_of_a_suite() throws IOException {
    Path suite = folder.resolve("s.yaml");
    Path json = folder.resolve("s.json");
    Files.writeString(
        suite,
        """
        suite: s
        scenarios: [{name: a, flaw: RD01, faults: partition-leader, time: 60s, seed: 2}]
        """);
    EmbeddedCommandLine.Result result =
        EmbeddedCommandLine.execute(
            List.of(
                "suite",
                suite.toString(),
                "--budget",
                "9m",
                "--shard",
                "1/1",
                "--results",
                folder.resolve("results").toString(),
                "--json",
                json.toString()));
    assertEquals(1, result.exitCode(), result::text);

    JsonNode schema = new ObjectMapper().readTree(DOCS.resolve("suite.schema.json").toFile());
    JsonNode root = new ObjectMapper().readTree(json.toFile());

    covers(schema, root);
    covers(schema.at("/$defs/case"), root.at("/cases/0"));
    covers(schema.at("/$defs/attempt"), root.at("/cases/0/attempts/0"));
  }

  /** Each field is described, with its type or its values; what is required is there. */
  private static void covers(JsonNode schema, JsonNode object) {
    schema
        .path("required")
        .forEach(name -> assertTrue(object.has(name.asString()), name::asString));
    object
        .properties()
        .forEach(field -> {
          JsonNode described = schema.path("properties").path(field.getKey());
          JsonNode value = field.getValue();
          boolean fits =
              described.has("enum")
                  || described.has("const")
                  || switch (described.path("type").asString()) {
                    case "string" -> value.isString();
                    case "integer" -> value.isIntegralNumber();
                    case "boolean" -> value.isBoolean();
                    case "array" -> value.isArray();
                    case "object" -> value.isObject();
                    default -> false;
                  };
          assertTrue(fits, () -> field.getKey() + " is " + value + ", described as " + described);
        });
  }
}
