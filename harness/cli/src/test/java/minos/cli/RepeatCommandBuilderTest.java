package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.cli.options.ResolvedRun;
import minos.cli.options.RunOptionsMixin;
import minos.cli.run.RunCommand;
import minos.cli.suite.CaseParser;
import minos.cluster.Cluster;
import minos.cluster.StoreChoices;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.execution.RunRequest;
import minos.json.JsonTrees;
import minos.local.CommandSplitter;
import minos.results.RepeatCommandBuilder;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.Scenario;
import minos.results.SoftwareVersions;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Workload;
import minos.suite.SuiteCase;
import minos.suite.file.SuiteParser;
import minos.time.Time;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

@DisplayName("The command that repeats a run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RepeatCommandBuilderTest {
  /** Options of {@code run} that leave the run and its verdict as they are. */
  private static final Set<String> WITHOUT_EFFECT_ON_THE_RUN =
      Set.of(
          "--verbose",
          "--keep",
          "--results",
          "--runs",
          "--checker",
          "--knossos-cp",
          "--knossos-heap",
          "--report",
          "--junit-xml",
          "--markdown",
          "--json",
          "--help",
          "--version");

  /** For every other option of {@code run}, a command line in which it is not as by default. */
  private static final Map<String, List<String>> TYPED =
      Map.ofEntries(
          Map.entry("--in", List.of("--in", "docker")),
          Map.entry("--hosts", List.of("--in", "ssh", "--hosts", "db1,admin@db2=10.0.0.2,db3")),
          Map.entry("--system", List.of("--in", "sim", "--system", "other")),
          Map.entry("--workload", List.of("--in", "sim", "--workload", "set")),
          Map.entry("--program", mine("--program", "./kv --name 'it is' \"it's\"")),
          Map.entry("--latency", mine("--program", "./kv", "--latency", "uniform:100ms")),
          Map.entry("--var", mine("--program", "./kv", "--var", "sync=never,size=1 kB")),
          Map.entry("--nodes", List.of("--in", "sim", "--nodes", "3")),
          Map.entry("--faults", List.of("--in", "sim", "--faults", "none")),
          Map.entry(
              "--fault-script",
              List.of("--in", "sim", "--fault-script", "../../results/golden/faults.json")),
          Map.entry("--fault-schedule", List.of("--in", "sim", "--fault-schedule", "bursts")),
          Map.entry("--fault-interval", List.of("--in", "sim", "--fault-interval", "1.5s")),
          Map.entry("--recovery", List.of("--in", "sim", "--recovery", "20s")),
          Map.entry("--time", List.of("--in", "sim", "--time", "0.5ms")),
          Map.entry("--concurrency", List.of("--in", "sim", "--concurrency", "7")),
          Map.entry("--rate", List.of("--in", "sim", "--rate", "0.25")),
          Map.entry("--keys", List.of("--in", "sim", "--keys", "2")),
          Map.entry("--set", List.of("--in", "sim", "--set", "b=2,a=1.5", "--set", "c=total")),
          Map.entry("--checks", List.of("--in", "sim", "--checks", "set,stats")),
          Map.entry("--seed", List.of("--in", "sim", "--seed", "-9")),
          Map.entry("--part-seed", List.of("--in", "sim", "--part-seed", "network=3,faults=-1")),
          Map.entry("--flaw", List.of("--in", "sim", "--flaw", "RD01", "--flaw", "CL01")),
          Map.entry("--image", List.of("--in", "docker", "--image", "my image:1")),
          Map.entry("--swarm", List.of("--in", "sim", "--swarm")),
          Map.entry("--check-nodes", List.of("--in", "sim", "--check-nodes")),
          Map.entry("--fail-fast", List.of("--in", "sim", "--fail-fast")),
          Map.entry("--check-budget", List.of("--in", "sim", "--check-budget", "5s")),
          Map.entry("--check-memory", List.of("--in", "sim", "--check-memory", "2g")));

  @TempDir private Path folder = Path.of(".");

  private static List<String> mine(String... more) {
    List<String> words = new ArrayList<>(List.of("--in", "process", "--system", "mine"));
    words.addAll(List.of(more));
    return words;
  }

  @Test
  void is_tried_here_with_every_option_of_run() {
    Set<String> options =
        new CommandLine(new RunCommand(quiet(), new Systems()))
            .getCommandSpec().options().stream()
                .map(CommandLine.Model.OptionSpec::longestName)
                .collect(Collectors.toCollection(TreeSet::new));

    Set<String> known = new TreeSet<>(TYPED.keySet());
    known.addAll(WITHOUT_EFFECT_ON_THE_RUN);

    assertEquals(known, options, "a new option belongs into TYPED or WITHOUT_EFFECT_ON_THE_RUN");
  }

  static Set<String> options() {
    return new TreeSet<>(TYPED.keySet());
  }

  @ParameterizedTest
  @MethodSource("options")
  void has_the_option_and_asks_for_the_same_run(String option) throws Exception {
    RunRequest asked = asked(Objects.requireNonNull(TYPED.get(option)));

    String command = RepeatCommandBuilder.buildCommand(asked.test());

    List<String> words = asShellSplits(command);
    assertEquals(List.of("./minos", "run"), words.subList(0, 2));
    assertTrue(words.contains(option), command);
    RunRequest again = asked(words.subList(2, words.size()));
    assertEquals(asked.test(), again.test(), command);
  }

  @ParameterizedTest
  @MethodSource("options")
  void is_the_same_after_run_json_was_written_and_read(String option) throws Exception {
    RunRequest asked = asked(Objects.requireNonNull(TYPED.get(option)));
    RunInfo info =
        new RunInfo(
            asked.test(), Instant.EPOCH, SoftwareVersions.current(), Map.of(), Optional.empty());
    RunFolder run = RunFolder.create(folder, "run", info.startTime());

    info.writeTo(run);

    assertEquals(info, RunInfo.read(run));
  }

  @Test
  void gives_the_same_test_for_random_options_and_so_do_run_json_and_a_scenario() throws Exception {
    Random random = new Random(109);
    int accepted = 0;
    for (int attempt = 0; attempt < 600; attempt++) {
      List<String> typed = randomOptions(random);
      minos.run.Test test;
      try {
        test = asked(typed).test();
      } catch (BadArguments e) {
        continue; // some options exclude each other
      }
      accepted++;
      List<String> printed = CommandSplitter.split(RepeatCommandBuilder.buildCommand(test));
      RunFolder run = new RunFolder(folder);
      new RunInfo(test, Instant.EPOCH, SoftwareVersions.current(), Map.of(), Optional.empty())
          .writeTo(run);
      Scenario scenario = Scenario.of(test, 1, 1, Optional.empty());

      assertEquals(test, asked(printed.subList(2, printed.size())).test(), typed::toString);
      assertEquals(test, RunInfo.read(run).test(), typed::toString);
      assertEquals(
          Optional.of(scenario),
          Scenario.read(JsonTrees.parseTrusted(scenario.toJson())),
          typed::toString);
    }
    assertTrue(accepted > 150, accepted + " accepted");
  }

  /** Some of the examples in one world, with other digits. */
  private static List<String> randomOptions(Random random) {
    String world = List.of("sim", "sim", "process", "docker").get(random.nextInt(4));
    List<String> typed =
        new ArrayList<>(
            world.equals("process") ? mine("--program", "./kv") : List.of("--in", world));
    for (String option : options()) {
      List<String> example = Objects.requireNonNull(TYPED.get(option));
      List<String> own = example.subList(example.indexOf(option), example.size());
      if (!typed.contains(option) && random.nextInt(5) == 0) {
        own.forEach(word ->
            typed.add(
                option.equals("--flaw")
                    ? word
                    : Pattern.compile("[1-9]")
                        .matcher(word)
                        .replaceAll(digit -> "" + random.nextInt(1, 10))));
      }
    }
    return typed;
  }

  /** Except for {@code --fail-fast}, which a suite has for all of its cases. */
  @ParameterizedTest
  @MethodSource("options")
  void asks_for_the_same_run_as_a_suite_with_these_options(String option) throws Exception {
    RunRequest asked = asked(Objects.requireNonNull(TYPED.get(option)));
    StringBuilder suite = new StringBuilder("suite: s\nscenarios:\n  - name: a\n");
    minos.run.Test test = asked.test().with(RunOptions.FAIL_FAST, false);
    RepeatCommandBuilder.options(test)
        .forEach((name, value) ->
            suite.append("    %s: '%s'\n".formatted(name, value.replace("'", "''"))));

    List<SuiteCase> cases =
        new SuiteParser(new SuiteParser.Options(CaseParser.optionNames(), Map.of()), file -> "")
            .read("s.yaml", suite.toString())
            .scenarios();

    assertEquals(test, asked(cases.getFirst().arguments()).test());
  }

  @Test
  void names_what_another_system_would_not_take_by_default() throws Exception {
    RunRequest asked =
        asked(
            List.of(
                "--in",
                "sim",
                "--system",
                "other",
                "--workload",
                "register",
                "--nodes",
                "5",
                "--faults",
                "partition,kill,pause",
                "--seed",
                "1"));

    assertEquals(
        "./minos run --in sim --system other --workload register --nodes 5"
            + " --faults partition,kill,pause --seed 1",
        RepeatCommandBuilder.buildCommand(asked.test()));
  }

  @Test
  void is_the_same_in_every_file_and_without_defaults_in_the_terminal() throws IOException {
    Path xml = folder.resolve("junit.xml");
    Path json = folder.resolve("run.json");
    Path markdown = folder.resolve("run.md");

    TestCommandLine.Result result =
        TestCommandLine.withoutDocker()
            .run(
                "run",
                "--in",
                "sim",
                "--flaw",
                "RD01",
                "--seed",
                "4",
                "--time",
                "5s",
                "--fail-fast",
                "--check-budget",
                "50s",
                "--results",
                folder.resolve("results").toString(),
                "--junit-xml",
                xml.toString(),
                "--json",
                json.toString(),
                "--markdown",
                markdown.toString());

    String command =
        "./minos run --in sim --faults partition,kill,pause --time 5s --seed 4 --flaw RD01"
            + " --fail-fast --check-budget 50s";
    assertTrue(
        result
            .out()
            .contains("  repeat  " + command.replace(" --faults partition,kill,pause", "") + "\n"),
        result.out() + result.err());
    assertTrue(Files.readString(xml).contains("[[PROPERTY|command=" + command + "]]"));
    assertTrue(Files.readString(json).contains("\"command\" : \"" + command + "\""));
    try (var files = Files.walk(folder.resolve("results"))) {
      Path report = files.filter(file -> file.endsWith("report.html")).findFirst().orElseThrow();
      assertTrue(Files.readString(report).contains(">" + command + "<"));
    }
  }

  private static RunRequest asked(List<String> words) throws BadArguments {
    RunOptionsMixin typed = new RunOptionsMixin(RunOptions.all());
    new CommandLine(typed).parseArgs(words.toArray(String[]::new));
    RunDescription options = typed.values();
    SystemUnderTest system =
        new Systems().system(options.get(RunOptions.SYSTEM)).choosing(options.storeChoices());
    // Not resolved as a command would: these systems and workloads take any value.
    RunDescription named =
        options.withDefault(RunOptions.WORKLOAD, system.workload().orElse("register"));
    int nodes =
        options
            .find(RunOptions.NODES)
            .map(counts -> counts.get(""))
            .orElse(
                system.hasPeers() ? options.find(RunOptions.HOSTS).map(List::size).orElse(5) : 1);
    return new ResolvedRun(named, system, TestCommandLine.REGISTERS, nodes, Optional.empty())
        .toRequest(
            options.get(RunOptions.WORLD),
            options.find(RunOptions.SEED).orElse(1L),
            Path.of("results"));
  }

  /** A real shell's word, so that quotation marks are what users have to type. */
  private static List<String> asShellSplits(String command) throws Exception {
    Process shell =
        new ProcessBuilder("sh", "-c", "printf '%s\\n' " + command)
            .redirectErrorStream(true)
            .start();
    String words = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, shell.waitFor(), words);
    return words.lines().toList();
  }

  private static Console quiet() {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    return new Console(nowhere, nowhere, false, false, 100);
  }

  private record Systems() implements InstalledExtensions {
    @Override
    public List<Workload> workloads() {
      return List.of(TestCommandLine.REGISTERS);
    }

    @Override
    public List<SystemUnderTest> systems() {
      return List.of(
          new NeverStarted("raft-kv"), new NeverStarted("other"), new NeverStarted("mine"));
    }

    @Override
    public List<Subcommand> subcommands() {
      return List.of();
    }
  }

  /** All but the first have defaults of their own. */
  private record NeverStarted(String name, Map<String, String> variables)
      implements SystemUnderTest {
    NeverStarted(String name) {
      this(name, Map.of());
    }

    @Override
    public SystemUnderTest choosing(StoreChoices choices) {
      return new NeverStarted(name, choices.variables());
    }

    @Override
    public String summary() {
      return "never started";
    }

    @Override
    public Set<World> worlds() {
      return Set.of(World.values());
    }

    @Override
    public Optional<String> workload() {
      return name.equals("raft-kv") ? Optional.empty() : Optional.of("queue");
    }

    @Override
    public Optional<String> faults() {
      return name.equals("raft-kv") ? Optional.empty() : Optional.of("kill");
    }

    @Override
    public boolean hasPeers() {
      return name.equals("raft-kv");
    }

    @Override
    public Cluster start(Setup setup, Time time) {
      throw new IllegalStateException("nothing is run here");
    }
  }
}
