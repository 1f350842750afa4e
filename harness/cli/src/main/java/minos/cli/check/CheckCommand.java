package minos.cli.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import minos.check.knossos.Knossos;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.HistoryLoader;
import minos.cli.InstalledExtensions;
import minos.cli.check.choice.CheckOptions;
import minos.cli.check.input.CheckInput;
import minos.cli.check.verdict.HistoryChecker;
import minos.cli.options.HistoryFieldsOption;
import minos.cli.options.KnossosOptions;
import minos.cli.options.OutputFile;
import minos.cli.options.ResultsOption;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.format.ReadingOption;
import minos.history.read.event.MissingEventCounts;
import minos.results.FileAccessException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos check}: checks recorded histories. */
@Command(
    name = "check",
    header = "Check recorded histories and explain violations.",
    description = "",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes (the worst, if there are several histories):%n",
    exitCodeList = {
      "0:valid: linearizable, or whatever --consistency and --checks ask for",
      "1:violated",
      "2:unknown: something could not be checked or verified",
      "254:bad arguments, or not a history",
      "255:Minos itself failed"
    },
    footer = {
      "  minos check latest",
      "  minos check store/etcd/latest histories/*.log",
      "  minos check --model cas-register --initial 0 --nil-reads any knossos.edn",
      "  gzip -dc etcd.jsonl.gz | minos check --json -",
      "  tail -n +1 -f history.jsonl | minos check --model register --follow -"
    })
public final class CheckCommand implements Callable<Integer> {
  private static final List<Integer> CODES_BY_SEVERITY =
      List.of(
          ExitCode.VALID,
          ExitCode.UNKNOWN,
          ExitCode.INVALID,
          ExitCode.BAD_ARGUMENTS,
          ExitCode.FAILED);

  private final Console console;
  private final InstalledExtensions extensions;

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description =
          "History file: JSON lines, EDN of Jepsen or Knossos, Jepsen's log or CSV, also gzipped;"
              + " the format is detected. Or - for standard input, a run's folder (also of"
              + " Jepsen), latest, or a folder with runs and histories.")
  private List<String> arguments = new ArrayList<>();

  @Mixin private CheckOptions options = new CheckOptions();

  @Mixin private KnossosOptions knossos = new KnossosOptions();

  @Option(
      names = "--lenient",
      description = "Skip malformed lines; list them, and count them beside the verdict.")
  private boolean lenient;

  @Option(
      names = "--explain",
      description = "Explain step by step why a history is not linearizable.")
  private boolean explain;

  @Mixin private HistoryFieldsOption fields = new HistoryFieldsOption();
  @Mixin private FollowOption followOption = new FollowOption();

  @Mixin private WitnessOption witness = new WitnessOption();

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description =
          "Write a page for a browser: the verdict, the smallest contradiction, and the operations"
              + " over time.")
  private @Nullable Path htmlFile;

  private @Nullable OutputFile page;

  @Option(
      names = "--json",
      description = "Print the verdict on each history as a JSON object, one per line.")
  private boolean json;

  @Mixin private ResultsOption results = new ResultsOption();

  public CheckCommand(Console console, InstalledExtensions extensions) {
    this.console = console;
    this.extensions = extensions;
  }

  /**
   * Fast path that avoids picocli. Handles files and one of the options that name a model, and
   * returns empty for other arguments.
   */
  public static Optional<CheckCommand> tryParseWithoutPicocli(
      Console console, InstalledExtensions extensions, List<String> args) {
    CheckCommand command = new CheckCommand(console, extensions);
    command.arguments.addAll(args);
    for (int at = 0; at + 1 < args.size(); at++) {
      if (!needsParser(args.get(at + 1))
          && command.options.trySetModel(args.get(at), args.get(at + 1))) {
        command.arguments.subList(at, at + 2).clear();
        break;
      }
    }
    return command.arguments.isEmpty()
            || command.arguments.stream().anyMatch(CheckCommand::needsParser)
        ? Optional.empty()
        : Optional.of(command);
  }

  /** Whether an argument is an option, or names an argument file. */
  private static boolean needsParser(String argument) {
    return argument.startsWith("-") || argument.startsWith("@");
  }

  @Override
  public Integer call() throws BadArguments, FileAccessException {
    options.validate();
    claimOutputs();
    FieldNames names = fields.names();
    List<CheckInput> inputs = resolveInputs();
    if (followOption.isSet()) {
      boolean hasOnlyOrder =
          Map.of(ReadingOption.ORDER, "lines").entrySet().containsAll(names.readings().entrySet());
      if (!names.customNames().isEmpty() || !hasOnlyOrder) {
        throw new BadArguments("--follow reads the usual fields only; drop --fields");
      }
      return checkStream(inputs);
    }
    boolean usesKnossos = options.usesKnossos();
    if (witness.isSet() && (usesKnossos || inputs.size() != 1)) {
      throw new BadArguments(
          "--witness needs a single history, and cannot be used with --checker knossos or both");
    }
    if (htmlFile != null && inputs.size() != 1) {
      throw new BadArguments(
          "--html needs a single history, but there are %d: name one of them"
              .formatted(inputs.size()));
    }
    if (!usesKnossos) {
      return check(inputs, new HistoryChecker(options, /* knossos= */ Optional.empty()));
    }
    try (Knossos knossosChecker = knossos.start()) {
      return check(inputs, new HistoryChecker(options, Optional.of(knossosChecker)));
    }
  }

  private void claimOutputs() throws BadArguments {
    if (htmlFile != null) {
      page =
          OutputFile.claim(
              "--html",
              htmlFile,
              OutputFile.Kind.HISTORY_PAGE,
              arguments.stream().map(Path::of).toList());
    }
    if (witness.isSet()) {
      witness.claim(arguments.stream().map(Path::of).toList());
    }
  }

  private int checkStream(List<CheckInput> inputs) throws BadArguments, FileAccessException {
    boolean isOnlyStandardInput = inputs.equals(List.of(new CheckInput.StandardInput()));
    boolean hasUnsupportedOption = lenient || explain || witness.isSet() || htmlFile != null;
    if (!isOnlyStandardInput || hasUnsupportedOption) {
      throw new BadArguments(
          "--follow reads standard input only: name - as the only FILE, and drop --lenient,"
              + " --explain, --witness and --html");
    }
    CheckOptions.StreamModel streamModel = options.streamModel();
    try {
      FollowOption.Outcome outcome =
          followOption.checkStream(
              System.in,
              streamModel.model(),
              new StreamReadings(streamModel, options.settings(), fields.names()),
              options.limits());
      CheckResultPrinter printer = printer(/* isSingleHistory= */ true);
      printer.warn(outcome.warnings());
      return printer.print(
          CheckInput.STDIN_NAME,
          streamModel.choice(),
          outcome.operationCounts(),
          /* columns= */ Optional.empty(),
          MissingEventCounts.NONE,
          outcome.checkResult());
    } catch (MalformedHistoryException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new FileAccessException("cannot read standard input: " + e.getMessage());
    }
  }

  private CheckResultPrinter printer(boolean isSingleHistory) {
    return new CheckResultPrinter(console, json, explain, page, isSingleHistory);
  }

  private int check(List<CheckInput> inputs, HistoryChecker checker) throws BadArguments {
    HistoryLoader loader =
        new HistoryLoader(
            lenient, fields.names().forCustomModel(checker.options().hasCustomModel()));
    CheckResultPrinter printer = printer(inputs.size() == 1);
    InputCheck inputCheck = new InputCheck(extensions, results, loader, checker, witness, printer);
    List<Integer> codes = new ArrayList<>();
    boolean checkersDisagree = false;
    for (CheckInput input : inputs) {
      try {
        codes.add(inputCheck.check(input));
      } catch (BadArguments e) {
        codes.add(printer.printFailure(input.name(), e, ExitCode.BAD_ARGUMENTS));
      } catch (FileAccessException e) {
        codes.add(printer.printFailure(input.name(), e, ExitCode.FAILED));
      } catch (HistoryChecker.CheckersDisagree e) {
        checkersDisagree = true;
        codes.add(printer.printDisagreement(input.name(), e));
      }
    }
    if (inputs.size() > 1 && !json) {
      int valid = Collections.frequency(codes, ExitCode.VALID);
      int violated = Collections.frequency(codes, ExitCode.INVALID);
      int unknown = Collections.frequency(codes, ExitCode.UNKNOWN);
      int notChecked = codes.size() - valid - violated - unknown;
      console.complain(
          "%,d histories: %,d valid, %,d violated, %,d unknown, %,d not checked"
              .formatted(codes.size(), valid, violated, unknown, notChecked));
    }
    // For folders, a violation decides the exit code even if another run in them is damaged.
    boolean allArgumentsAreFolders = arguments.stream().map(Path::of).allMatch(Files::isDirectory);
    if (allArgumentsAreFolders && !checkersDisagree && codes.contains(ExitCode.INVALID)) {
      return ExitCode.INVALID;
    }
    return Collections.max(codes, Comparator.comparingInt(CODES_BY_SEVERITY::indexOf));
  }

  private List<CheckInput> resolveInputs() throws BadArguments, FileAccessException {
    List<CheckInput> inputs = new ArrayList<>();

    for (String argument : arguments) {
      List<CheckInput> resolved = CheckInput.resolve(argument);
      if (resolved.isEmpty()) {
        throw new BadArguments(argument + " contains no run and no history");
      }
      inputs.addAll(resolved);
    }

    return inputs;
  }
}
