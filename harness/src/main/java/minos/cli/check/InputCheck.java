package minos.cli.check;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.Checker;
import minos.check.Verdict;
import minos.check.anomaly.transaction.TransactionSteps;
import minos.cli.BadArguments;
import minos.cli.HistoryLoader;
import minos.cli.InstalledExtensions;
import minos.cli.check.choice.AssumedModel;
import minos.cli.check.choice.ChosenChecker;
import minos.cli.check.infer.IgnoredResults;
import minos.cli.check.infer.JepsenTest;
import minos.cli.check.infer.UnusedInput;
import minos.cli.check.input.CheckInput;
import minos.cli.check.input.FilePerClientFolder;
import minos.cli.check.verdict.AmbiguousModelCheck;
import minos.cli.check.verdict.HistoryChecker;
import minos.cli.check.verdict.HistoryChecker.CheckResult;
import minos.cli.check.verdict.HistoryChecker.CheckersDisagree;
import minos.cli.check.verdict.HistoryTrustCheck;
import minos.cli.check.verdict.ViolationHints;
import minos.cli.options.ResultsOption;
import minos.history.Columns;
import minos.history.read.LoadedHistory;
import minos.outcome.Outcome;
import minos.report.statistics.OperationCounts;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.VerdictJson;
import minos.run.RunChecker;
import minos.run.TimedCheck;
import minos.run.Workload;
import minos.run.trust.SuccessRate;

/** Checks one input of {@code minos check}, a recorded history or a run, and prints the verdict. */
record InputCheck(
    InstalledExtensions extensions,
    ResultsOption results,
    HistoryLoader histories,
    HistoryChecker checkers,
    WitnessOption witness,
    CheckResultPrinter printer) {

  /** Returns the exit code for this input. */
  int check(CheckInput target) throws BadArguments, FileAccessException, CheckersDisagree {
    return switch (target) {
      case CheckInput.RecordedRun run -> checkRun(RunFolder.open(results.folder(), run.name()));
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
        yield checkLoaded(target, histories.load(recorded.file()));
      }
      case CheckInput.ClientFiles clients -> checkLoaded(target, clients.load(histories));
      case CheckInput.StandardInput input -> checkLoaded(input, histories.loadInput());
    };
  }

  private int checkLoaded(CheckInput input, LoadedHistory loaded)
      throws BadArguments, FileAccessException, CheckersDisagree {
    String name = input.name();
    printer.warn(loaded.warnings());
    Columns columns = loaded.columns();
    Optional<String> lack = UnusedInput.noValues(columns);
    if (lack.isPresent()) {
      throw new BadArguments(name + ": " + lack.get());
    }
    UnusedInput.fields(columns, histories.names())
        .ifPresent(unused -> warn(name, Stream.of(unused)));
    JepsenTest test =
        input instanceof CheckInput.HistoryFile recorded
            ? JepsenTest.beside(recorded.file())
            : JepsenTest.NONE;
    List<ChosenChecker> choices = checkers.options().checkersForHistory(name, columns, test);
    if (!printer.showsDetails()) {
      choices = choices.stream().map(ChosenChecker::brief).toList();
    }
    AmbiguousModelCheck.Result decision =
        AmbiguousModelCheck.check(checkers, name, columns, choices);
    if (decision.isDecided()) {
      writeWitness(columns, decision.choice().checker(), decision.checkResult().verdict());
    } else if (witness.isSet()) {
      printer.console().complain("--witness needs --model, since several models fit");
    }
    SuccessRate successes = SuccessRate.of(columns);
    warn(name, successes.neverSucceeded());
    AssumedModel model = decision.choice().model();
    warn(name, UnusedInput.missingValues(columns, model.name()).stream());
    if (decision.isDecided() && choices.size() == 1) {
      warn(
          name,
          new IgnoredResults(columns)
              .ofModel(model.name()).stream()
                  .map(what ->
                      "the model %s %s; if that is an old value, a version or an error, choose a model for it (see minos list), or record the operation as fail or info"
                          .formatted(model.name(), what)));
    }
    boolean countsEnds =
        checkers.options().needsCompletions() || model.source() == AssumedModel.Source.WORKLOAD;
    TransactionSteps steps = new TransactionSteps(columns);
    CheckResult checkResult =
        hinted(decision, columns, test)
            .with(verdict -> HistoryTrustCheck.of(verdict, successes))
            .with(verdict -> HistoryTrustCheck.ofSteps(verdict, steps))
            .with(verdict -> HistoryTrustCheck.without(loaded.omissions(), verdict, countsEnds));
    return printer.print(
        name,
        decision.choice(),
        OperationCounts.of(columns),
        Optional.of(columns),
        loaded.omissions(),
        checkResult.beside(test.results()));
  }

  /** Adds hints to a violation, unless they would not be shown. */
  private CheckResult hinted(
      AmbiguousModelCheck.Result decision, Columns columns, JepsenTest test) {
    return printer.showsDetails()
        ? new ViolationHints(columns, decision.choice(), test, checkers.options().limits())
            .addTo(decision.checkResult())
        : decision.checkResult();
  }

  private int checkRun(RunFolder folder)
      throws BadArguments, FileAccessException, CheckersDisagree {
    RunInfo info = RunInfo.read(folder);
    if (!Files.exists(folder.history())) {
      throw new BadArguments(
          folder.path()
              + " has no history, since --runs keeps none for valid runs; reproduce it with "
              + info.repeatCommand(folder.path().toString()));
    }
    Workload workload = extensions.workload(info.test());
    Checker own = RunChecker.of(workload, info.test().workloadOptions());
    boolean isOwnModel =
        checkers.options().overridesRun()
            ? checkers.options().hasOwnModel()
            : RunChecker.hasOwnModel(own);
    LoadedHistory loaded =
        new HistoryLoader(histories.lenient(), histories.names().forOwnModel(isOwnModel))
            .load(folder.history());
    Columns columns = loaded.columns();
    printer.warn(loaded.warnings());
    String name = folder.path().toString();
    ChosenChecker choice = ChosenChecker.ofRun(workload, own);
    CheckResult checkResult;
    if (checkers.options().overridesRun() || checkers.options().asksKnossos()) {
      AmbiguousModelCheck.Result decision =
          AmbiguousModelCheck.check(
              checkers, name, columns, checkers.options().checkersForRun(name, columns, own));
      choice = decision.choice();
      checkResult = hinted(decision, columns, JepsenTest.NONE);
    } else {
      checkResult = checkers.byMinos(columns, choice.checker());
    }
    writeWitness(columns, choice.checker(), checkResult.verdict());
    Outcome ofRun =
        VerdictJson.ofRun(folder)
            .orElseGet(() ->
                Outcome.aborted(
                    "The run was aborted before its verdict, so it is unknown whether its faults "
                        + "took effect."));
    CheckResult whole =
        checkResult
            .with(verdict ->
                HistoryTrustCheck.without(
                    loaded.omissions(), verdict, checkers.options().needsCompletions()))
            .with(verdict -> ofRun.withHistory(verdict, List.of()).verdict());
    return printer.print(
        name, choice, OperationCounts.of(columns), Optional.of(columns), loaded.omissions(), whole);
  }

  private void writeWitness(Columns columns, Checker checker, Verdict verdict)
      throws BadArguments, FileAccessException {
    if (witness.isSet()) {
      witness
          .write(columns, checker, verdict, new TimedCheck(checkers.options().limits()))
          .forEach(printer.console()::complain);
    }
  }

  private void warn(String history, Stream<String> warnings) {
    printer.warn(warnings.map(warning -> history + ": " + warning).toList());
  }
}
