package minos.cli.check;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.Checker;
import minos.check.Verdict;
import minos.cli.BadArguments;
import minos.cli.ExitCode;
import minos.cli.HistoryLoader;
import minos.cli.InstalledExtensions;
import minos.cli.RunArgument;
import minos.cli.check.choice.CheckOptions;
import minos.cli.check.input.CheckInput;
import minos.cli.check.verdict.HistoryChecker;
import minos.cli.check.verdict.HistoryChecker.CheckResult;
import minos.cli.check.verdict.ViolationHints;
import minos.cli.options.ResultsOption;
import minos.history.Columns;
import minos.history.read.FilePerClientFolder;
import minos.history.read.LoadedHistory;
import minos.outcome.Headline;
import minos.outcome.Outcome;
import minos.recorded.AmbiguousModelCheck;
import minos.recorded.AssumedModel;
import minos.recorded.ChosenChecker;
import minos.recorded.Decision;
import minos.recorded.HistoryTrustCheck;
import minos.recorded.RecordedCheck;
import minos.recorded.UncheckableHistoryException;
import minos.recorded.infer.JepsenTest;
import minos.recorded.infer.UnusedInput;
import minos.report.statistics.OperationCounts;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.VerdictJson;
import minos.run.RunChecker;
import minos.run.TimedCheck;
import minos.run.Workload;

/** Checks one input of {@code minos check} (a history or a run) and prints the verdict. */
record InputCheck(
    InstalledExtensions extensions,
    ResultsOption results,
    HistoryLoader loader,
    HistoryChecker historyChecker,
    WitnessOption witness,
    CheckResultPrinter printer) {

  /** Returns the exit code for this input. */
  int check(CheckInput checkInput) throws BadArguments, FileAccessException {
    return switch (checkInput) {
      case CheckInput.RecordedRun run -> checkRun(RunArgument.open(results.folder(), run.name()));
      case CheckInput.HistoryFile historyFile -> {
        if (!Files.exists(historyFile.file())) {
          throw new BadArguments("cannot read " + historyFile.file() + ": no such file");
        }
        Optional<String> incompleteReason =
            FileAccessException.readOrThrow(
                historyFile.file(), FilePerClientFolder::partialFileError);
        if (incompleteReason.isPresent()) {
          throw new BadArguments(incompleteReason.get());
        }
        yield checkLoaded(checkInput, loader.load(historyFile.file()));
      }
      case CheckInput.OtherFile other -> checkOther(other);
      case CheckInput.ClientFiles clients -> checkLoaded(checkInput, loadClients(clients));
      case CheckInput.StandardInput input -> checkLoaded(input, loader.loadStandardInput());
    };
  }

  /** A file that cannot be read may still be a history, so the result is unknown. */
  private int checkOther(CheckInput.OtherFile other) throws BadArguments, FileAccessException {
    LoadedHistory loaded;
    try {
      loaded = loader.load(other.file());
    } catch (BadArguments | FileAccessException e) {
      String why =
          "not checked: %s; if it is no history, name the histories instead of their folder"
              .formatted(e.getMessage());
      return printer.printFailure(other.name(), new BadArguments(why), ExitCode.UNKNOWN);
    }
    return checkLoaded(other, loaded);
  }

  /** A model, Knossos and a witness are about the operations alone, not about etcd's watches. */
  private LoadedHistory loadClients(CheckInput.ClientFiles clients)
      throws BadArguments, FileAccessException {
    Path folder = clients.folder();
    if (options().overridesRun() || options().usesKnossos() || witness.isSet()) {
      List<String> unchecked =
          FileAccessException.readOrThrow(folder, FilePerClientFolder::describeUnreadWatches)
              .stream()
              .toList();
      return options().overridesRun()
          ? clients.load(loader).withWarnings(unchecked)
          : clients
              .load(loader)
              .withDoubts(
                  unchecked.stream()
                      .map(it -> it + " Add --model etcd to check only the operations.")
                      .toList());
    }
    return new CheckInput.ClientFiles(
            folder, FileAccessException.readOrThrow(folder, FilePerClientFolder::filesWithWatches))
        .load(loader);
  }

  private int checkLoaded(CheckInput input, LoadedHistory loaded)
      throws BadArguments, FileAccessException {
    String name = input.name();
    printer.warn(loaded.warnings());
    JepsenTest jepsenTest =
        input instanceof CheckInput.HistoryFile historyFile
            ? JepsenTest.readNextTo(historyFile.file())
            : JepsenTest.NONE;
    HistoryChecker.Checks checks = new HistoryChecker.Checks(historyChecker, name);
    Decision decision;
    try {
      decision =
          new RecordedCheck<>(
                  history -> chooseCheckers(name, history, jepsenTest),
                  checks,
                  options().settings())
              .check(loaded);
    } catch (UncheckableHistoryException e) {
      throw new BadArguments(name + ": " + e.getMessage());
    } finally {
      warn(
          name,
          UnusedInput.unusedFieldsWarning(
              loaded.columns(), loader.fieldNames(), loaded.otherReadings().ambiguities())
              .stream());
    }
    Columns columns = decision.columns();
    if (decision.isDecided()) {
      writeWitness(columns, decision.choice().checker(), checks.mostLikelyModelVerdict(columns));
    } else if (witness.isSet()) {
      printer.console().complain("--witness needs the option that settles the verdict");
    }
    warn(name, RecordedCheck.warnings(loaded, decision).stream());
    CheckResult checkResult =
        withHints(checks.resultWith(decision.verdict()), decision.choice(), columns, jepsenTest);
    return printer.print(
        name,
        decision.choice(),
        OperationCounts.of(columns),
        Optional.of(columns),
        loaded.missingEvents(),
        checkResult.withJepsenResults(jepsenTest.results()));
  }

  private List<ChosenChecker> chooseCheckers(String name, Columns columns, JepsenTest test)
      throws BadArguments, UncheckableHistoryException {
    List<ChosenChecker> choices = options().checkersForHistory(name, columns, test);
    return printer.showsDetails()
        ? choices
        : choices.stream().map(ChosenChecker::withoutExplanations).toList();
  }

  /** Adds hints to a violation, unless they would not be shown. */
  private CheckResult withHints(
      CheckResult result, ChosenChecker choice, Columns columns, JepsenTest test) {
    return printer.showsDetails()
        ? new ViolationHints(columns, choice, test, options().limits()).addTo(result)
        : result;
  }

  private int checkRun(RunFolder folder) throws BadArguments, FileAccessException {
    RunInfo info = RunInfo.read(folder);
    if (!Files.exists(folder.historyFile())) {
      throw new BadArguments(
          folder.path()
              + " has no history, since --runs keeps none for valid runs; reproduce it with "
              + info.repeatCommand(folder.path().toString()));
    }
    Workload workload = extensions.workload(info.test());
    Checker runChecker = RunChecker.of(workload, info.test().workloadOptions());
    boolean isCustomModel =
        options().overridesRun()
            ? options().hasCustomModel()
            : RunChecker.hasCustomModel(runChecker);
    LoadedHistory loaded =
        new HistoryLoader(loader.lenient(), loader.fieldNames().forCustomModel(isCustomModel))
            .load(folder.historyFile());
    Columns columns = loaded.columns();
    printer.warn(loaded.warnings());
    String name = folder.path().toString();
    ChosenChecker choice =
        new ChosenChecker(
            runChecker,
            new AssumedModel(workload.name(), /* initial= */ null, AssumedModel.Source.RUN),
            Headline.checkedProperty(runChecker.name()));
    CheckResult checkResult;
    if (options().overridesRun() || options().usesKnossos()) {
      HistoryChecker.Checks checks = new HistoryChecker.Checks(historyChecker, name);
      Decision decision =
          AmbiguousModelCheck.check(
              options().checkersForRun(name, columns, runChecker),
              each -> new Decision(each, columns, checks.check(columns, each)));
      choice = decision.choice();
      checkResult =
          withHints(checks.resultWith(decision.verdict()), choice, columns, JepsenTest.NONE);
    } else {
      checkResult = historyChecker.checkWithMinos(columns, choice.checker());
    }
    writeWitness(columns, choice.checker(), checkResult.verdict());
    Outcome runOutcome =
        VerdictJson.read(folder)
            .orElseGet(() ->
                Outcome.aborted(
                    "The run was aborted before its verdict, so it is unknown whether its faults "
                        + "took effect."));
    // Combine the new verdict on the history with the run's other findings and doubts.
    CheckResult combinedResult =
        checkResult
            .mapVerdict(verdict ->
                HistoryTrustCheck.checkSkippedLines(
                    loaded.missingEvents(), verdict, options().needsCompletions()))
            .mapVerdict(verdict ->
                runOutcome.withHistoryVerdict(verdict, /* operations= */ List.of()).verdict());
    return printer.print(
        name,
        choice,
        OperationCounts.of(columns),
        Optional.of(columns),
        loaded.missingEvents(),
        combinedResult);
  }

  private void writeWitness(Columns columns, Checker checker, Verdict verdict)
      throws BadArguments, FileAccessException {
    if (witness.isSet()) {
      witness
          .write(columns, checker, verdict, new TimedCheck(options().limits()))
          .forEach(printer.console()::complain);
    }
  }

  private CheckOptions options() {
    return historyChecker.options();
  }

  private void warn(String historyName, Stream<String> warnings) {
    printer.warn(warnings.map(warning -> historyName + ": " + warning).toList());
  }
}
