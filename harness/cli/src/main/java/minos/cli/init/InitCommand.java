package minos.cli.init;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.init.project.DescriptionDraft;
import minos.cli.init.project.DescriptionText;
import minos.cli.init.project.DocumentedCommands;
import minos.cli.init.watch.WatchedDescription;
import minos.cluster.ClusterFailed;
import minos.report.Paint;
import minos.run.RunDescription;
import minos.secret.Masker;
import minos.secret.SecretRules;
import minos.text.MinosCommandName;
import minos.time.WallClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code minos init}: generates a store description from a running cluster or from a project's
 * files.
 */
@Command(
    name = "init",
    header = "Write a description of the store in this folder.",
    description = {
      "",
      "With --start, runs your cluster once, watches it, writes what it has seen, and tries that."
          + " Without, takes a compose file or a Dockerfile, and offers the commands of the"
          + " Procfile and the README. It marks with OPEN what it does not know, and never changes"
          + " a file that exists.",
      ""
    },
    mixinStandardHelpOptions = true,
    footer = {
      "  minos init --start ./start-cluster.sh \\",
      "    --write 'curl -XPUT localhost:8001/kv/foo -d bar' --read 'curl localhost:8001/kv/foo'"
    })
public final class InitCommand implements Callable<Integer> {
  /** The default file name of a store description. */
  static final String FILE = "minos.yaml";

  private final Console console;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      defaultValue = FILE,
      description = "File to write, in the folder of the project (default: ${DEFAULT-VALUE}).")
  private Path file = Path.of(FILE);

  @Option(
      names = "--start",
      paramLabel = "COMMAND",
      description =
          "Command that starts the cluster, starts one server, or joins a server to the cluster;"
              + " may be repeated. 'Procfile' stands for the commands in that file.")
  private List<String> startCommands = new ArrayList<>();

  @Option(
      names = "--write",
      paramLabel = "COMMAND",
      description =
          "A command that writes a key: curl, grpcurl, or the client of the store. Not needed for"
              + " Redis, etcd and SQL.")
  private String writeCommand = "";

  @Option(
      names = "--read",
      paramLabel = "COMMAND",
      description = "A command that reads the same key.")
  private String readCommand = "";

  @Option(
      names = "--cas",
      paramLabel = "COMMAND",
      description =
          "A command that replaces the value of --write by another one, if the key still has it.")
  private String casCommand = "";

  public InitCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws BadArguments, ClusterFailed {
    Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file);
    BadArguments.unless(
        Files.isDirectory(folder), "cannot write " + file + ": there is no folder " + folder);
    BadArguments.unless(
        !Files.exists(file), file + " exists and was not changed; rename it, or name another file");
    boolean hasNoExamples = writeCommand.isEmpty() && readCommand.isEmpty();
    boolean hasBothExamples = !writeCommand.isEmpty() && !readCommand.isEmpty();
    BadArguments.unless(
        hasNoExamples || (hasBothExamples && !startCommands.isEmpty()),
        "--write and --read must be given together, and require --start");
    BadArguments.unless(
        casCommand.isEmpty() || hasBothExamples, "--cas requires --write and --read");
    WatchedDescription.Result description;
    String text;
    try {
      description = describe(folder.toRealPath());
      // In "keep: {token: /root_token}", the value says where the token will be.
      Masker.learn(SecretRules.in(description.text().replaceAll("(?m)^[ #]*keep: \\{.*", "")));
      text = Masker.withReferences(description.text());
      Path unused = Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
    } catch (IOException e) {
      throw new BadArguments("cannot write " + file + ": " + e.getMessage());
    }
    console.say("Wrote " + file + ".");
    for (String variable : Masker.unsetVariablesIn(text)) {
      long line = text.substring(0, text.indexOf("{env." + variable + "}") + 1).lines().count();
      boolean isLogin = text.contains("Basic {env." + variable + "}");
      console.say(
          "  Line %d has {env.%s} in place of %s; set %2$s before you run Minos again."
              .formatted(line, variable, isLogin ? "USER:PASSWORD in base64" : "a secret"));
    }
    text.lines()
        .filter(line -> line.contains(DescriptionText.OPEN_QUESTION_PREFIX))
        .forEach(line -> console.say("  " + line.strip()));
    if (startCommands.isEmpty()) {
      console.say("Answer what is open, then: " + MinosCommandName.get() + " try " + file);
      return ExitCode.VALID;
    }
    long tryStartMillis = WallClock.now().toEpochMilli();
    TryCommand trial = new TryCommand(console);
    int exitCode = trial.perform(file, RunDescription.EMPTY);
    if (trial.takeoverLine().isPresent()) {
      append(file, trial.takeoverLine().get());
    }
    // "minos try" gives each server a new data folder, so the data files that the servers used
    // while init watched them should not change.
    Optional<Path> reusedDataFile =
        description.dataFiles().stream()
            .filter(it -> it.toFile().lastModified() > tryStartMillis)
            .findFirst();
    reusedDataFile.ifPresent(it ->
        console.complain(
            "%sthe servers still write to %s; make them use {data}, or a run will start with old values"
                .formatted(DescriptionText.OPEN_QUESTION_PREFIX, it)));
    return reusedDataFile.isEmpty() ? exitCode : ExitCode.UNKNOWN;
  }

  private void append(Path file, String line) throws BadArguments {
    try {
      Path unused = Files.writeString(file, "\n" + line + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new BadArguments("cannot write " + file + ": " + e.getMessage());
    }
    console.say("Added '" + line + "' to " + file + ".");
  }

  private WatchedDescription.Result describe(Path folder) throws IOException, BadArguments {
    if (startCommands.isEmpty()) {
      promptForCommands(new DocumentedCommands(folder).find());
    }
    List<String> commands = new ArrayList<>();
    for (String start : startCommands) {
      boolean isProcfile = start.matches("(\\S*/)?Procfile[\\w.-]*");
      BadArguments.unless(
          !isProcfile || Files.isRegularFile(folder.resolve(start)),
          "--start " + start + ": no such file in " + folder);
      commands.addAll(
          isProcfile ? DocumentedCommands.readProcfile(folder.resolve(start)) : List.of(start));
    }
    if (startCommands.isEmpty()) {
      return new WatchedDescription.Result(
          DescriptionDraft.generate(folder, console::complain), /* dataFiles= */ List.of());
    }
    List<String> examples =
        readCommand.isEmpty()
            ? List.of()
            : Stream.of(writeCommand, readCommand, casCommand).filter(it -> !it.isEmpty()).toList();
    return WatchedDescription.observe(folder, commands, examples, console::say);
  }

  /**
   * Lists the commands found in the project's files and, on a terminal, lets the user choose. Only
   * chosen commands are run.
   */
  private void promptForCommands(List<String> suggestions) throws IOException {
    console.say(
        "Minos can watch your cluster: init --start COMMAND --write 'curl ...' --read 'curl ...'");
    for (int i = 0; i < suggestions.size(); i++) {
      console.say("%4d  %s".formatted(i + 1, Paint.harmless(suggestions.get(i))));
    }
    if (console.live()) {
      BufferedReader in =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      startCommands =
          ask(in, "What starts the cluster? Numbers, a command, or Enter to skip: ", suggestions);
      writeCommand =
          startCommands.isEmpty()
              ? ""
              : String.join("", ask(in, "Which command writes a key? ", suggestions));
      readCommand =
          writeCommand.isEmpty()
              ? ""
              : String.join("", ask(in, "Which command reads it? ", suggestions));
    }
  }

  /** Returns the command that the user types, or the suggestions whose numbers the user lists. */
  private List<String> ask(BufferedReader in, String question, List<String> suggestions)
      throws IOException {
    console.print(question);
    String answer = Objects.requireNonNullElse(in.readLine(), "").strip();
    boolean isNumberList = answer.matches("[\\d ,]+");
    return Stream.of(answer.split(isNumberList ? "[ ,]+" : "\n"))
        .filter(it -> !it.isEmpty())
        .map(word -> {
          boolean isSuggestionNumber =
              word.matches("[1-9]\\d?") && Integer.parseInt(word) <= suggestions.size();
          return isSuggestionNumber ? suggestions.get(Integer.parseInt(word) - 1) : word;
        })
        .toList();
  }
}
