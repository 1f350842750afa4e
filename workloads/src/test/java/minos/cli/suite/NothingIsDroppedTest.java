package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cli.options.ResolvedRun;
import minos.cli.options.RunOptionsMixin;
import minos.cluster.StoreChoices;
import minos.cluster.World;
import minos.execution.RunRequest;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.history.read.LoadedHistory;
import minos.json.JsonTrees;
import minos.results.FaultsJson;
import minos.results.FileAccessException;
import minos.results.Scenario;
import minos.run.RunOptions;
import minos.store.parse.StoreDescriptionParser;
import minos.suite.SuiteCase;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Changes each value and misspells each name in the inputs of {@code every-key.yaml}, one at a
 * time.
 */
@DisplayName("What a user has written")
@DisplayNameGeneration(ReplaceUnderscores.class)
class NothingIsDroppedTest {
  private static final Path FILES = Path.of("src/test/resources/minos/cli/suite").toAbsolutePath();
  private static final InstalledExtensions EXTENSIONS = InstalledExtensions.fromClassPath();

  @TempDir private Path folder = Path.of(".");

  private static JsonNode inputs() throws IOException {
    return new YAMLMapper()
        .readTree(
            Files.readString(FILES.resolve("every-key.yaml")).replace("FILES", FILES.toString()));
  }

  /** The options of a run can be given in several ways, so each sample of them is tried in all. */
  static Stream<Arguments> samples() throws IOException {
    return inputs()
        .propertyStream()
        .flatMap(group ->
            Stream.of(group.getKey().split(", ", -1))
                .flatMap(kind ->
                    group.getValue().valueStream().map(input -> Arguments.of(kind, input))));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("samples")
  @Tag("computing")
  void changes_the_plan_or_is_refused(String kind, JsonNode sample) throws Exception {
    JsonNode input = kind.equals("scenario") ? scenarioOf(sample) : sample;
    String plan = DeepText.of(plan(kind, input));
    assertEquals(plan, DeepText.of(plan(kind, input)), "plans must be comparable");

    List<String> silent = new ArrayList<>();
    for (JsonPointer place : places(input, JsonPointer.empty()).toList()) {
      if (input.at(place).isValueNode()
          && planOrRefusal(kind, withOtherValue(input, place)).equals(plan)) {
        silent.add("another value of " + place);
      }
      // If the misspelt name is ignored, the input means the same as without that key.
      if (input.at(place.head()).isObject()) {
        String misspelt = planOrRefusal(kind, withName(input, place, /* isKept= */ true));
        if (!misspelt.startsWith("refused")
            && misspelt.equals(planOrRefusal(kind, withName(input, place, /* isKept= */ false)))) {
          silent.add("a misspelt " + place);
        }
      }
    }
    assertEquals(List.of(), silent);
  }

  @Test
  void is_tried_here_with_every_option_and_key() throws IOException {
    Set<String> untried = new TreeSet<>();
    RunOptions.all().forEach(option -> untried.add(option.name()));
    for (String schema : List.of("store.schema.json", "suite-file.schema.json")) {
      JsonNode root = JsonTrees.parse(Files.readString(Path.of("../docs", schema)));
      places(root, JsonPointer.empty())
          .filter(place -> place.head().toString().endsWith("/properties"))
          .forEach(place -> untried.add(nameOf(place)));
    }
    untried.remove("about"); // a comment
    untried.remove("cert"); // needs a private key
    places(inputs(), JsonPointer.empty()).forEach(place -> untried.remove(nameOf(place)));

    assertEquals(Set.of(), untried, "add these to every-key.yaml");
  }

  private String planOrRefusal(String kind, JsonNode input) throws IOException {
    try {
      return DeepText.of(plan(kind, input));
    } catch (BadArguments
        | FileAccessException
        | MalformedHistoryException
        | IllegalArgumentException
        | CommandLine.ParameterException e) {
      return "refused: " + e.getMessage();
    }
  }

  private Object plan(String kind, JsonNode input)
      throws BadArguments, FileAccessException, IOException, MalformedHistoryException {
    return switch (kind) {
      case "command line" -> planOf(request(input));
      case "case" -> suite(suiteWith(input), JsonTrees.newObject());
      case "case with --program" -> {
        ObjectNode rest = input.deepCopy().asObject();
        ObjectNode typed = rest.deepCopy().retain("program").put("var", "cache=off");
        yield suite(suiteWith(rest.without("program")), typed);
      }
      case "options of suite" ->
          suite(suiteWith(JsonTrees.newObject().put("faults", "kill")), input);
      case "suite" -> suite(input, JsonTrees.newObject());
      case "scenario" ->
          Scenario.readFile(write(input)).orElseThrow(() -> new BadArguments("no scenario"));
      case "fault script" ->
          List.of(
              FaultsJson.read(write(input), List.of("n1", "n2", "n3")),
              FaultsJson.ignoredKeys(write(input)));
      case "description" ->
          StoreDescriptionParser.read("store.yaml", input.toString(), FILES, StoreChoices.NONE);
      default -> history(FILES.resolve(kind), input);
    };
  }

  private static <T> T typed(T command, JsonNode options) {
    new CommandLine(command)
        .parseArgs(
            options
                .propertyStream()
                .map(it -> "--" + it.getKey() + "=" + it.getValue().asString())
                .toArray(String[]::new));
    return command;
  }

  private RunRequest request(JsonNode options) throws BadArguments {
    return request(
        ResolvedRun.of(typed(new RunOptionsMixin(RunOptions.all()), options).values(), EXTENSIONS));
  }

  private RunRequest request(ResolvedRun run) throws BadArguments {
    return run.toRequest(
        run.options().world().orElse(World.PROCESS),
        run.options().find(RunOptions.SEED).orElse(0L),
        folder);
  }

  private static Object planOf(RunRequest request) {
    return List.of(request.test(), request.modes());
  }

  private JsonNode scenarioOf(JsonNode options) throws BadArguments {
    return JsonTrees.parseTrusted(
        Scenario.of(request(options).test(), 3, 9, Optional.of("0a1b2c3d")).toJson());
  }

  private static JsonNode suiteWith(JsonNode options) {
    return JsonTrees.newObject().put("suite", "all").set("matrix", options);
  }

  private Object suite(JsonNode file, JsonNode options)
      throws BadArguments, FileAccessException, IOException {
    Files.writeString(folder.resolve("more.yaml"), "matrix: {seed: 77}");
    CaseParser parser = new CaseParser(EXTENSIONS);
    SuiteLoader.LoadedSuite loaded =
        SuiteLoader.load(
            write(file).toString(),
            Optional.of(0L),
            parser,
            typed(new StoreOverrideOptions(), options).toOverride(parser));
    List<Object> plan = new ArrayList<>(loaded.warnings());
    for (SuiteCase each : loaded.plan().cases()) {
      plan.add(each.option(SuiteCase.SEED));
      plan.add(planOf(request(parser.parse(each))));
    }
    // The parsed file also has the options that no run gets, so it counts only for its own keys.
    return file.has("budget") ? List.of(plan, loaded.suite()) : plan;
  }

  private static Object history(Path file, JsonNode fields)
      throws IOException, MalformedHistoryException {
    String mapping =
        fields
            .propertyStream()
            .map(it -> it.getKey() + "=" + it.getValue().asString())
            .collect(Collectors.joining(","));
    LoadedHistory loaded =
        HistoryReader.load(file, /* lenient= */ false, FieldNames.parse(mapping));
    fields.forEach(name ->
        assertTrue(
            !name.asString().endsWith("x")
                || loaded.warnings().toString().contains(name.asString()),
            () -> "no word about " + name));
    return List.of(loaded.columns().history().ops().toString(), loaded.warnings());
  }

  private Path write(JsonNode input) throws IOException {
    return Files.writeString(folder.resolve("input.yaml"), input.toString());
  }

  private static Stream<JsonPointer> places(JsonNode root, JsonPointer parent) {
    JsonNode node = root.at(parent);
    Stream<JsonPointer> children =
        node.isArray()
            ? IntStream.range(0, node.size()).mapToObj(parent::appendIndex)
            : node.propertyStream().map(it -> parent.appendProperty(it.getKey()));
    return children.flatMap(child -> Stream.concat(Stream.of(child), places(root, child)));
  }

  private static String nameOf(JsonPointer place) {
    return place.last().getMatchingProperty();
  }

  private static JsonNode withName(JsonNode input, JsonPointer place, boolean isKept) {
    JsonNode copy = input.deepCopy();
    ObjectNode parent = (ObjectNode) copy.at(place.head());
    String name = nameOf(place);
    JsonNode value = parent.remove(name);
    if (isKept) {
      parent.set(name.charAt(0) + name, value);
    }
    return copy;
  }

  private static JsonNode withOtherValue(JsonNode input, JsonPointer place) {
    JsonNode copy = input.deepCopy();
    JsonNode other = otherValue(input.at(place));
    if (copy.at(place.head()) instanceof ArrayNode list) {
      list.set(place.last().getMatchingIndex(), other);
    } else {
      ((ObjectNode) copy.at(place.head())).set(nameOf(place), other);
    }
    return copy;
  }

  private static JsonNode otherValue(JsonNode value) {
    if (value.isBoolean()) {
      return BooleanNode.valueOf(!value.asBoolean());
    }
    if (value.isNumber()) {
      return LongNode.valueOf(value.asLong() + 1);
    }
    Matcher digit = Pattern.compile("[1-8]").matcher(value.asString());
    return StringNode.valueOf(
        digit.find()
            ? digit.replaceFirst(it -> String.valueOf(Integer.parseInt(it.group()) + 1))
            : value.asString() + "x");
  }
}
