package minos.cli.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import minos.check.Checker;
import minos.check.Verdict;
import minos.check.knossos.Knossos;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.options.HistoryFieldsOption;
import minos.cli.InstalledExtensions;
import minos.cli.options.KnossosOptions;
import minos.cli.options.ResultsOption;
import minos.cli.check.CheckOptions.Algorithm;
import minos.cli.check.infer.JepsenTest;
import minos.cli.check.infer.UnusedInput;
import minos.history.Columns;
import minos.history.FieldNames;
import minos.history.LoadedHistory;
import minos.history.MalformedHistoryException;
import minos.history.MissingEventCounts;
import minos.history.TransactionSteps;
import minos.report.OperationCounts;
import minos.results.FileAccessException;
import minos.execution.RunExecution;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.RunVerdicts;
import minos.execution.TimedCheck;
import minos.results.VerdictJson;
import minos.run.RunChecker;
import minos.run.trust.SuccessRate;
import minos.run.Workload;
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
    exitCodeListHeading = "%nExit codes (that of the worst one, if there are several histories):%n",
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
  private final Console console;
  private final InstalledExtensions catalogue;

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
  @Mixin private FollowOption follow = new FollowOption();

  @Mixin private WitnessOption witness = new WitnessOption();
  @Mixin private PageOption page = new PageOption();

  @Option(
      names = "--json",
      description = "Print the verdict on each history as a JSON object, one per line.")
  private boolean json;

  @Mixin private ResultsOption results = new ResultsOption();

  public CheckCommand(Console console, InstalledExtensions catalogue) {
    this.console = console;
    this.catalogue = catalogue;
  }

  @Override
  public Integer call() throws BadArguments, FileAccessException {
    options.validate();
    boolean usesUsualFields = fields.names().equals(FieldNames.USUAL);
    List<CheckInput> targets = targets();
    if (follow.isSet()) {
      if (!usesUsualFields) {
        throw new BadArguments("--follow reads the usual fields only; drop --fields");
      }
      return follow(targets);
    }
    boolean asksKnossos =
        options.algorithm() == Algorithm.KNOSSOS || options.algorithm() == Algorithm.BOTH;
    if (witness.isSet() && (asksKnossos || targets.size() != 1)) {
      throw new BadArguments(
          "--witness needs a single history, and cannot be used with --checker knossos or both");
    }
    if (page.isSet() && targets.size() != 1) {
      throw new BadArguments(
          "--html needs a single history, but there are %d: name one of them"
              .formatted(targets.size()));
    }
    if (!asksKnossos) {
      return check(targets, new HistoryChecker(options, Optional.empty()));
    }
    try (Knossos other = knossos.start()) {
      return check(targets, new HistoryChecker(options, Optional.of(other)));
    }
  }

  private int follow(List<CheckInput> targets) throws BadArguments, FileAccessException {
    if (!targets.equals(List.of(new CheckInput.StandardInput()))
        || lenient
        || explain
        || witness.isSet()
        || page.isSet()) {
      throw new BadArguments(
          "--follow reads standard input only: name - as the only FILE, and drop --lenient,"
              + " --explain, --witness and --html");
    }
    CheckOptions.StreamModel asked = options.checkerForStream();
    try {
      FollowOption.Outcome outcome = follow.follow(System.in, asked.model(), options.limits());
      warn(outcome.warnings());
      return printer()
          .print(
              CheckInput.INPUT,
              asked.choice(),
              outcome.counts(),
              Optional.empty(),
              MissingEventCounts.NONE,
              outcome.checkResult(),
              true);
    } catch (MalformedHistoryException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new FileAccessException("cannot read standard input: " + e.getMessage());
    }
  }

  private CheckResultPrinter printer() {
    return new CheckResultPrinter(console, json, explain, page);
  }

  private int check(List<CheckInput> targets, HistoryChecker checkers) {
    ExitCodeCounts tally = new ExitCodeCounts();
    for (CheckInput target : targets) {
      try {
        tally.add(check(target, checkers, targets.size() == 1));
      } catch (BadArguments e) {
        tally.add(printer().printFailure(target.name(), e, ExitCode.BAD_ARGUMENTS));
      } catch (FileAccessException e) {
        tally.add(printer().printFailure(target.name(), e, ExitCode.FAILED));
      } catch (HistoryChecker.CheckersDisagree e) {
        tally.add(printer().printDisagreement(target.name(), e));
      }
    }
    if (targets.size() > 1 && !json) {
      console.complain(tally.summary());
    }
    return tally.worst();
  }

  private List<CheckInput> targets() throws BadArguments, FileAccessException {
    List<CheckInput> targets = new ArrayList<>();
    List<String> leftOut = new ArrayList<>();
    for (String argument : arguments) {
      List<CheckInput> found = CheckInput.resolve(argument, leftOut);
      if (found.isEmpty()) {
        throw new BadArguments(
            argument
                + " contains no run and no history; files in a folder must end in .jsonl, .edn,"
                + " .log, .txt or .csv, or in these with .gz");
      }
      targets.addAll(found);
    }
    warn(leftOut);
    return targets;
  }

  private int check(CheckInput target, HistoryChecker checkers, boolean alone)
      throws BadArguments, FileAccessException, HistoryChecker.CheckersDisagree {
    return switch (target) {
      case CheckInput.RecordedRun run ->
          checkRun(RunFolder.open(results.folder(), run.name()), checkers, alone);
      case CheckInput.HistoryFile recorded -> {
        if (!Files.exists(recorded.file())) {
          throw new BadArguments("cannot read " + recorded.file() + ": no such file");
        }
        Optional<Path> whole = FilePerClientFolder.wholeOf(recorded.file());
        if (whole.isPresent()) {
          throw new BadArguments(
              "%s has the operations of one client only; check the clients together: %s"
                  .formatted(recorded.file(), whole.get()));
        }
        yield checkLoaded(target, histories().load(recorded.file()), checkers, alone);
      }
      case CheckInput.ClientFiles clients ->
          checkLoaded(target, histories().load(clients), checkers, alone);
      case CheckInput.StandardInput input ->
          checkLoaded(input, histories().loadInput(), checkers, alone);
    };
  }

  private int checkLoaded(
      CheckInput input, LoadedHistory loaded, HistoryChecker checkers, boolean alone)
      throws BadArguments, FileAccessException, HistoryChecker.CheckersDisagree {
    String name = input.name();
    warn(loaded.warnings());
    Columns columns = loaded.columns();
    Optional<String> lack = UnusedInput.noValues(columns);
    if (lack.isPresent()) {
      throw new BadArguments(name + ": " + lack.get());
    }
    UnusedInput.fields(columns, fields.names()).ifPresent(unused -> warn(name, Stream.of(unused)));
    JepsenTest test =
        input instanceof CheckInput.HistoryFile recorded
            ? JepsenTest.beside(recorded.file())
            : JepsenTest.NONE;
    List<ChosenChecker> choices = options.checkersForHistory(name, columns, test);
    if (!alone && !json) {
      choices = choices.stream().map(ChosenChecker::brief).toList();
    }
    AmbiguousModelCheck.Result decision =
        AmbiguousModelCheck.check(choices, choice -> checkers.check(name, columns, choice));
    if (decision.isDecided()) {
      writeWitness(columns, decision.choice().checker(), decision.checkResult().verdict());
    } else if (witness.isSet()) {
      console.complain("--witness needs --model, since several models fit");
    }
    SuccessRate successes = SuccessRate.of(columns);
    warn(name, successes.neverSucceeded());
    AssumedModel model = decision.choice().model();
    warn(name, UnusedInput.ofModel(columns, model.name()).stream());
    boolean countsEnds =
        options.needsCompletions() || model.source() == AssumedModel.Source.WORKLOAD;
    TransactionSteps steps = new TransactionSteps(columns);
    HistoryChecker.CheckResult checkResult =
        hinted(decision, columns, test, alone)
            .with(verdict -> HistoryTrustCheck.of(verdict, successes))
            .with(verdict -> HistoryTrustCheck.ofSteps(verdict, steps))
            .with(verdict -> HistoryTrustCheck.without(loaded.omissions(), verdict, countsEnds));
    return printer()
        .print(
            name,
            decision.choice(),
            OperationCounts.of(columns),
            Optional.of(columns),
            loaded.omissions(),
            checkResult.beside(test.results()),
            alone);
  }

  /** Adds hints to a violation, unless they would not be shown. */
  private HistoryChecker.CheckResult hinted(
      AmbiguousModelCheck.Result decision, Columns columns, JepsenTest test, boolean alone) {
    return alone || json
        ? new ViolationHints(columns, decision.choice(), test, options.limits())
            .addTo(decision.checkResult())
        : decision.checkResult();
  }

  private int checkRun(RunFolder folder, HistoryChecker checkers, boolean alone)
      throws BadArguments, FileAccessException, HistoryChecker.CheckersDisagree {
    RunInfo info = RunInfo.read(folder);
    if (!Files.exists(folder.history())) {
      throw new BadArguments(
          folder.path()
              + " has no history, since --runs keeps none for valid runs; reproduce it with "
              + info.repeatCommand(folder.path().toString()));
    }
    LoadedHistory loaded = histories().load(folder.history());
    warn(loaded.warnings());
    String name = folder.path().toString();
    Workload workload = catalogue.workload(info.test().clients().workload());
    Checker own = RunChecker.of(workload, info.test().workloadOptions());
    ChosenChecker choice = ChosenChecker.ofRun(workload, own);
    HistoryChecker.CheckResult checkResult;
    if (options.overridesRun() || checkers.usesKnossos()) {
      AmbiguousModelCheck.Result decision =
          AmbiguousModelCheck.check(
              options.checkersForRun(name, loaded.columns(), own),
              each -> checkers.check(name, loaded.columns(), each));
      choice = decision.choice();
      checkResult = hinted(decision, loaded.columns(), JepsenTest.NONE, alone);
    } else {
      checkResult = checkers.check(loaded, choice.checker());
    }
    writeWitness(loaded.columns(), choice.checker(), checkResult.verdict());
    Verdict ofRun =
        VerdictJson.ofRun(folder, RunVerdicts.RUN)
            .orElseGet(() ->
                Verdict.unknown(
                    RunVerdicts.RUN,
                    "The run was aborted before its verdict, so it is unknown whether its faults "
                        + "took effect."));
    HistoryChecker.CheckResult whole =
        checkResult
            .with(verdict ->
                HistoryTrustCheck.without(loaded.omissions(), verdict, options.needsCompletions()))
            .with(verdict -> RunVerdicts.combine(verdict, ofRun));
    return printer()
        .print(
            name,
            choice,
            OperationCounts.of(loaded.columns()),
            Optional.of(loaded.columns()),
            loaded.omissions(),
            whole,
            alone);
  }

  private void writeWitness(Columns columns, Checker checker, Verdict verdict)
      throws BadArguments, FileAccessException {
    if (witness.isSet()) {
      witness
          .write(columns, checker, verdict, new TimedCheck(options.limits()))
          .forEach(console::complain);
    }
  }

  private HistoryLoader histories() throws BadArguments {
    return new HistoryLoader(lenient, fields.names());
  }

  private void warn(String history, Stream<String> warnings) {
    warn(warnings.map(warning -> history + ": " + warning).toList());
  }

  private void warn(List<String> warnings) {
    warnings.forEach(warning -> console.complain("warning: " + warning));
  }
}
