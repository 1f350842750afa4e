package minos.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minos.cli.check.CheckCommand;
import minos.cli.ci.CiReportFiles;
import minos.cli.folder.CleanCommand;
import minos.cli.folder.ResultsCommand;
import minos.cli.folder.ServeCommand;
import minos.cli.init.InitCommand;
import minos.cli.init.TryCommand;
import minos.cli.options.OptionConverters;
import minos.cli.run.HuntCommand;
import minos.cli.run.ReplayCommand;
import minos.cli.run.RunCommand;
import minos.cli.run.TraceCommand;
import minos.cli.shrink.ShrinkCommand;
import minos.cli.suite.MergeCommand;
import minos.cli.suite.SuiteCommand;
import minos.cluster.ClusterFailed;
import minos.local.ProcessGroups;
import minos.results.FileAccessException;
import minos.results.SoftwareVersions;
import minos.secret.Masker;
import minos.text.ClosestMatch;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The entry point: creates the commands, and turns exceptions into one-line messages and exit
 * codes.
 */
public final class Main {
  private Main() {}

  public static void main(String[] args) {
    int code = ExitCode.FAILED;
    try {
      code = executeStandalone(args);
    } catch (LinkageError e) {
      System.err.println("minos: cannot load its classes; install Minos again: " + e);
    } finally {
      // An uncaught error would make the JVM exit with 1, which means a violation.
      exit(code);
    }
  }

  private static int executeStandalone(String[] args) {
    // The provider is set by name, so that commands that log nothing do not load SLF4J.
    System.getProperties().putIfAbsent("slf4j.provider", "minos.log.LibraryLogProvider");
    System.getProperties().putIfAbsent("slf4j.internal.verbosity", "WARN");
    StandaloneProcess.markStandalone();
    StandardOutput output = StandardOutput.install();
    Console console = Console.standard(System.getenv());
    try {
      return output.finalExitCode(
          execute(console, InstalledExtensions.fromClassPath(), args), console);
    } catch (LinkageError e) {
      return reportFailure(console, e);
    }
  }

  /**
   * Exits with the code. For code 0 it just returns if the JVM then ends by itself, since {@link
   * System#exit} spends 50 ms searching all jars for a logger.
   */
  static void exit(int code) {
    ProcessGroups.killAll();
    boolean isLastUserThread =
        Thread.getAllStackTraces().keySet().stream()
            .allMatch(thread -> thread.isDaemon() || thread.equals(Thread.currentThread()));
    if (code != ExitCode.VALID || !isLastUserThread) {
      System.exit(StandaloneProcess.exitCodeFor(code));
    }
  }

  /** Runs one command, and returns its {@link ExitCode}. */
  static int execute(Console console, InstalledExtensions extensions, String... args) {
    return runReportingErrors(console, List.of(args), () -> dispatch(console, extensions, args));
  }

  /** Does the work of a command, and returns its exit code. A failure is printed as one line. */
  public static int perform(Console console, Callable<Integer> work) {
    return runReportingErrors(
        console,
        List.of(),
        () -> {
          try {
            return work.call();
          } catch (Exception e) {
            return reportFailure(console, e);
          }
        });
  }

  private static int runReportingErrors(Console console, List<String> args, IntSupplier command) {
    try {
      return command.getAsInt();
    } catch (ServiceConfigurationError e) {
      console.complain(oneLine(e));
      return ExitCode.BAD_ARGUMENTS;
    } catch (NoClassDefFoundError e) {
      console.complain(MissingLibraryMessage.explain(e).orElseThrow(() -> e));
      return ExitCode.FAILED;
    } catch (RuntimeException | Error e) {
      reportNoVerdict(console, CiReportFiles.of(args), e.toString());
      return reportFailure(console, e);
    }
  }

  private static int dispatch(Console console, InstalledExtensions extensions, String... args) {
    // --version, --help and a simple check bypass picocli, which takes longer to load than they
    // take to run.
    if (args.length == 1 && List.of("--version", "-V").contains(args[0])) {
      List.of(new VersionText().getVersion()).forEach(console::say);
      return ExitCode.VALID;
    }
    if (args.length == 1 && List.of("--help", "-h").contains(args[0])) {
      console.print(overview(console, extensions));
      return ExitCode.VALID;
    }
    Optional<CheckCommand> check =
        args.length > 1 && args[0].equals("check")
            ? CheckCommand.tryParseWithoutPicocli(
                console, extensions, List.of(args).subList(1, args.length))
            : Optional.empty();
    if (check.isPresent()) {
      try {
        return check.get().call();
      } catch (BadArguments | FileAccessException e) {
        return reportFailure(console, e);
      }
    }
    Supplier<Object> commandFactory =
        args.length == 0 ? null : builtInCommands(console, extensions).get(args[0]);
    if (commandFactory == null) {
      return fullCommandLine(console, extensions).execute(args);
    }
    // Creating only the requested command is faster.
    CommandLine cli = new CommandLine(new Minos());
    cli.addSubcommand(commandFactory.get());
    return configure(cli, console).execute(args);
  }

  private static String overview(Console console, InstalledExtensions extensions) {
    Stream<Object> extensionCommands =
        extensions.subcommands().stream()
            .filter(it -> it.parent().isEmpty())
            .map(it -> it.command(console));
    return CommandOverview.of(
        Stream.concat(
            builtInCommands(console, extensions).values().stream().map(Supplier::get),
            extensionCommands));
  }

  /** Creates the built-in commands and the {@link Subcommand}s of other modules. */
  static CommandLine fullCommandLine(Console console, InstalledExtensions extensions) {
    CommandLine cli = new CommandLine(new Minos());
    // Replace picocli's help text with a single section, the overview.
    cli.getCommandSpec()
        .usageMessage()
        .sectionKeys(List.of("all"))
        .sectionMap(Map.of("all", help -> overview(console, extensions)));
    builtInCommands(console, extensions)
        .values()
        .forEach(command -> cli.addSubcommand(command.get()));
    cli.addSubcommand(new AutoComplete.GenerateCompletion());
    addSubcommands(cli, console, extensions);
    return configure(cli, console);
  }

  /**
   * The built-in commands by name. They are created lazily, since picocli needs about 10 ms for
   * each.
   */
  private static Map<String, Supplier<Object>> builtInCommands(
      Console console, InstalledExtensions extensions) {
    Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    commands.put("run", () -> new RunCommand(console, extensions));
    commands.put("check", () -> new CheckCommand(console, extensions));
    commands.put("suite", () -> new SuiteCommand(console, extensions));
    commands.put("merge", () -> new MergeCommand(console));
    commands.put("replay", () -> new ReplayCommand(console, extensions));
    commands.put("shrink", () -> new ShrinkCommand(console, extensions));
    commands.put("trace", () -> new TraceCommand(console, extensions));
    commands.put("hunt", () -> new HuntCommand(console, extensions));
    commands.put("convert", () -> new ConvertCommand(console));
    commands.put("results", () -> new ResultsCommand(console));
    commands.put("clean", () -> new CleanCommand(console));
    commands.put("serve", () -> new ServeCommand(console));
    commands.put("list", () -> new ListCommand(console, extensions));
    commands.put("doctor", () -> new DoctorCommand(console));
    commands.put("self-test", () -> new SelfTestCommand(console, extensions));
    commands.put("try", () -> new TryCommand(console));
    commands.put("init", () -> new InitCommand(console));
    return commands;
  }

  private static CommandLine configure(CommandLine cli, Console console) {
    cli.setOut(console.out());
    cli.setErr(console.err());
    cli.setColorScheme(CommandLine.Help.defaultColorScheme(console.colour() ? Ansi.ON : Ansi.OFF));
    cli.setUsageHelpAutoWidth(false);
    configureHelp(cli);
    cli.setExecutionStrategy(new SafeExecution());
    cli.setExitCodeExceptionMapper(any -> ExitCode.FAILED);
    cli.setParameterExceptionHandler(
        (error, arguments) -> reportBadArguments(console, error, arguments));
    cli.setExecutionExceptionHandler((cause, command, result) -> {
      CiReportFiles reports = CiReportFiles.of(result.expandedArgs());
      // A run describes its failed start in these reports, and a suite reads that.
      reportNoVerdict(
          console,
          cause instanceof ClusterFailed ? reports.withoutJsonAndMarkdown() : reports,
          oneLine(cause));
      return reportFailure(console, cause);
    });
    return OptionConverters.register(cli);
  }

  /** Applies the help settings shared by all commands. */
  private static void configureHelp(CommandLine cli) {
    UsageMessageSpec usage = cli.getCommandSpec().usageMessage();
    usage.sortOptions(false);
    usage.synopsisHeading("%nUsage: ");
    OptionSections.applyTo(cli.getCommandSpec());
    if (usage.exitCodeListHeading().isEmpty() && !usage.exitCodeList().isEmpty()) {
      usage.exitCodeListHeading("%nExit codes:%n");
    }
    if (usage.footerHeading().isEmpty() && usage.footer().length > 0) {
      usage.footerHeading("%nExamples:%n");
    }
    cli.getSubcommands().values().forEach(Main::configureHelp);
  }

  private static void addSubcommands(
      CommandLine cli, Console console, InstalledExtensions extensions) {
    // Add top-level commands first: a subcommand's jar may come before the jar with its parent.
    List<Subcommand> parentsFirst = new ArrayList<>(extensions.subcommands());
    parentsFirst.sort(Comparator.comparing(it -> !it.parent().isEmpty()));
    for (Subcommand subcommand : parentsFirst) {
      String name = subcommand.parent(); // empty for a top-level command
      CommandLine parent = name.isEmpty() ? cli : cli.getSubcommands().get(name);
      if (parent == null) {
        throw new IllegalStateException(
            subcommand.getClass().getName() + ": its parent command '" + name + "' does not exist");
      }
      parent.addSubcommand(subcommand.command(console));
    }
  }

  private static int reportBadArguments(
      Console console, ParameterException error, String... arguments) {
    SafeExecution.learnSecrets(List.of(arguments));
    String message = describe(error);
    reportNoVerdict(console, CiReportFiles.of(List.of(arguments)), message);
    String command = error.getCommandLine().getCommandSpec().qualifiedName(" ");
    console.complain(message + " (see: " + command + " --help)");
    return ExitCode.BAD_ARGUMENTS;
  }

  /** One line on a mistake in a command line. */
  public static String describe(ParameterException error) {
    String message = String.valueOf(error.getMessage()).lines().findFirst().orElse("bad arguments");
    return error instanceof UnmatchedArgumentException unmatched
        ? message + suggestion(unmatched)
        : message;
  }

  private static String suggestion(UnmatchedArgumentException unmatched) {
    var commandSpec = unmatched.getCommandLine().getCommandSpec();
    String argument = unmatched.getUnmatched().getFirst();
    return ClosestMatch.find(
            argument,
            argument.startsWith("-")
                ? commandSpec.optionsMap().keySet()
                : commandSpec.subcommands().keySet())
        .map(match -> "; did you mean " + match + "?")
        .orElse("");
  }

  /** Reports to CI systems that the command ended without a verdict. */
  private static void reportNoVerdict(Console console, CiReportFiles reports, String why) {
    try {
      reports.invalidate(why);
    } catch (FileAccessException e) {
      console.complain(oneLine(e));
    }
  }

  private static int reportFailure(Console console, Throwable cause) {
    return switch (cause) {
      case BadArguments e -> {
        String.valueOf(e.getMessage()).lines().forEach(console::complain);
        yield ExitCode.BAD_ARGUMENTS;
      }
      case FileAccessException e -> {
        console.complain(oneLine(e));
        yield ExitCode.FAILED;
      }
      case ClusterFailed e -> {
        console.complain(oneLine(e));
        yield ExitCode.FAILED;
      }
      case OutOfMemoryError e -> {
        console.complain(
            "out of memory (%s); test less, or allow more, such as JAVA_TOOL_OPTIONS=-Xmx8g"
                .formatted(e.getMessage()));
        yield ExitCode.FAILED;
      }
      case InvalidPathException e -> {
        console.complain(badPathMessage(e));
        yield ExitCode.BAD_ARGUMENTS;
      }
      default -> {
        console.complain(
            "internal error, a bug in Minos: " + cause + "; " + writeStackTrace(cause));
        yield ExitCode.FAILED;
      }
    };
  }

  private static String badPathMessage(InvalidPathException e) {
    boolean hasNonAscii = e.getInput().chars().anyMatch(character -> character > Byte.MAX_VALUE);
    return hasNonAscii
        ? "%s: Java cannot use this file name in the present locale; set LC_ALL=C.UTF-8"
            .formatted(e.getInput())
        : "%s: not a file name: %s".formatted(e.getInput(), e.getReason());
  }

  private static String oneLine(Throwable cause) {
    return String.valueOf(cause.getMessage()).replace('\n', ' ');
  }

  private static String writeStackTrace(Throwable cause) {
    try {
      Path file = Files.createTempFile("minos-bug-", ".log");
      StringWriter trace = new StringWriter();
      cause.printStackTrace(new PrintWriter(trace));
      Files.writeString(file, Masker.mask(trace.toString()));
      return "stack trace in " + file;
    } catch (IOException e) {
      return "cannot write the stack trace: " + e.getMessage();
    }
  }

  /** The root command, which only has subcommands. */
  @Command(name = "minos", mixinStandardHelpOptions = true, versionProvider = VersionText.class)
  static final class Minos implements Runnable {
    @SuppressWarnings("NullAway.Init") // set by picocli
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public void run() {
      throw new ParameterException(spec.commandLine(), "missing command");
    }
  }

  /** Prints the versions that a bug report needs. */
  static final class VersionText implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      SoftwareVersions versions = SoftwareVersions.current();
      return new String[] {
        "minos " + versions.minos(), "java " + versions.java(), "os " + versions.os()
      };
    }
  }
}
