package minos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import minos.time.Polling;
import minos.whole.PackagedMinos;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("docker") // needs the packaged jar
@Tag("long")
@DisplayName("What users are told to type")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DocPagesTest {
  /** What CI itself runs, since it changes the machine or is the tests. */
  private static final Set<String> BY_CI = Set.of("mvn verify", "./minos doctor --fix");

  /** What need not be 0, and is not shown on the page. */
  private static final Map<String, Set<Integer>> MAY_FAIL =
      Map.of(
          "./minos doctor", Set.of(0, 2),
          "./minos shrink latest", Set.of(1),
          "./minos replay latest", Set.of(1),
          "./minos check --explain docs/tutorial/history.jsonl", Set.of(1),
          "./minos check docs/tutorial/history.jsonl", Set.of(1),
          "./minos run --in sim --flaw CL01 --seed 2 --time 20s", Set.of(0, 1));

  private static final String LAUNCHER = "./minos ";
  private static final String NODE = "java -jar node-image/target/minos-node.jar ";
  private static final String LEFT_OUT = "...";
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final long COMMAND_SECONDS_MAX = 240;

  @TempDir private Path folder = Path.of(".");
  private final List<Process> started = new ArrayList<>();

  /** What a command did. */
  private record Result(int exit, List<String> lines) {}

  @AfterEach
  void ends_what_goes_on_in_the_background() {
    started.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @Test
  void begins_with_the_two_commands_of_the_README() throws IOException {
    List<String> commands =
        DocPage.readme().examples().stream().map(DocPage.Example::command).toList();

    assertEquals(List.of("./minos run --time 20s", "mvn verify"), commands.subList(0, 2));
  }

  @ParameterizedTest
  @Tag("nightly") // over three minutes, which CI does not have
  @MethodSource("minos.DocPage#all")
  void works_and_prints_what_is_shown(DocPage page) throws Exception {
    int shown = 0;
    int compared = 0;
    for (DocPage.Example example : page.examples()) {
      if (shouldRun(example)) {
        shown += (int) example.shown().stream().filter(line -> !line.equals(LEFT_OUT)).count();
        compared += attempt(example);
      }
    }

    assertEquals(shown, compared);
  }

  @Test
  @Tag("nightly")
  void has_a_workload_that_compiles_and_runs() throws Exception {
    Path mine = Files.createDirectories(folder.resolve("mine"));
    Path source = Files.writeString(folder.resolve("HotKey.java"), DocPage.workloadJava());
    int compiled =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-cp", classPath(), "-d", mine.toString(), source.toString());
    Path services = Files.createDirectories(mine.resolve("META-INF/services"));
    Files.writeString(services.resolve("minos.run.Workload"), "HotKey\n");

    Result result = run("./minos run --in sim --workload hot-key --time 10s --seed 1");

    assertEquals(0, compiled);
    assertEquals(0, result.exit(), () -> String.join("\n", result.lines()));
  }

  /** Benchmarks and searches for flaws are slow, so they run only at night. */
  private static boolean shouldRun(DocPage.Example example) {
    return Stream.of("bench", "hunt", "suite canary")
            .anyMatch(it -> example.command().startsWith(LAUNCHER + it))
        ? Boolean.getBoolean("minos.long")
        : !BY_CI.contains(example.command()) && !example.needsEngine();
  }

  /** How many lines of output were compared. */
  private int attempt(DocPage.Example example) throws Exception {
    String command = example.command();
    if (command.startsWith("cat ")) {
      assertEquals(example.shown(), Files.readAllLines(Path.of("..", command.substring(4))));
      return example.shown().size();
    }
    if (command.startsWith("curl ")) {
      answers(command.substring(command.lastIndexOf(' ') + 1));
      return 0;
    }
    if (command.endsWith(" &")) {
      started.add(start(command.substring(0, command.length() - 2), folder.resolve("background")));
      return 0;
    }
    Result result = run(quick(command));
    boolean fails = example.shown().stream().anyMatch(line -> line.contains("fits no order"));
    Set<Integer> expected = fails ? Set.of(1) : MAY_FAIL.getOrDefault(command, Set.of(0));
    assertTrue(
        expected.contains(result.exit()),
        command + " exits with " + result.exit() + ":\n" + String.join("\n", result.lines()));
    return compare(example, result);
  }

  private static int compare(DocPage.Example example, Result result) {
    List<String> rest = result.lines();
    int compared = 0;
    for (String line : example.shown()) {
      if (line.equals(LEFT_OUT)) {
        continue;
      }
      int at = rest.indexOf(line);
      assertTrue(
          at >= 0,
          "'"
              + line
              + "' is not, or not in this order, what "
              + example.command()
              + " prints:\n"
              + String.join("\n", result.lines()));
      rest = rest.subList(at + 1, rest.size());
      compared++;
    }
    return compared;
  }

  /** The same in seconds: simulated, fewer, from a known seed. */
  private static String quick(String command) {
    return switch (command) {
      case "./minos run --time 20s" -> command + " --in sim --seed 1";

      case "./minos bench sim" -> command + " --runs 2 --twice 2 --time 5s";
      case "./minos bench check" -> command + " --ops 1000 --seeds 2";
      case "./minos bench harness" -> command + " --ops 1000";
      case "./minos bench raft" -> command + " --seconds 1 --outstanding 8 --failover 1";
      default ->
          command
              .replace("results/golden", inClone("results/golden"))
              .replace("docs/programs", inClone("docs/programs"))
              .replace("docs/histories", inClone("docs/histories"))
              .replace("docs/tutorial", inClone("docs/tutorial"));
    };
  }

  private static String inClone(String path) {
    return Path.of("..", path).toAbsolutePath().normalize().toString();
  }

  private Result run(String command) throws IOException, InterruptedException {
    Path output = Files.createTempFile(folder, "output", ".txt");
    Process process = start(command, output);
    boolean ended = process.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS);
    process.destroyForcibly();
    assertTrue(ended, () -> command + " does not end");
    return new Result(process.exitValue(), Files.readAllLines(output));
  }

  private Process start(String command, Path output) throws IOException {
    return new ProcessBuilder(words(command))
        .directory(folder.toFile())
        .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile())) // nobody types
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }

  private static String classPath() {
    return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
  }

  /** As the launcher and the jar would. */
  private List<String> words(String command) throws IOException {
    List<String> words = PackagedMinos.java(folder.resolve("results"));
    words.addAll(List.of("-cp", PackagedMinos.JAR + File.pathSeparator + folder.resolve("mine")));
    String arguments;
    if (command.startsWith(LAUNCHER)) {
      words.add("minos.cli.Main");
      arguments = command.substring(LAUNCHER.length());
    } else {
      assertTrue(command.startsWith(NODE), "a command that this test does not know: " + command);
      words.add("minos.node.NodeMain");
      arguments = command.substring(NODE.length());
    }
    words.addAll(List.of(arguments.split(" +")));
    return words;
  }

  private static void answers(String address) {
    boolean answered = Polling.until(PATIENCE, () -> isOk(URI.create(address)));
    assertTrue(answered, () -> "nobody answers at " + address);
  }

  private static boolean isOk(URI address) {
    try {
      HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
      assertNotNull(connection);
      return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException e) {
      return false;
    }
  }
}
