package minos.results;

import static minos.json.JsonTrees.JSON;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.Counterexample;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.knossos.SecondOpinion;
import minos.fault.FaultRecord;
import minos.history.read.event.MissingEventCounts;
import minos.history.read.jepsen.JepsenResults;
import minos.json.JsonRecords;
import minos.json.JsonTrees;
import minos.outcome.Outcome;
import minos.outcome.StoreFailure;
import minos.run.BackgroundResults;
import minos.run.Coverage;
import minos.schema.StoredJsonFormat;
import minos.untested.NotTestedText;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes {@code verdict.json}: the verdict and all of its parts. */
public final class VerdictJson {
  /** The JSON field for a {@linkplain StoreFailure#label store failure}. */
  public static final String FAILURE = "failure";

  private VerdictJson() {}

  public static String toJson(Verdict verdict, long checkNanos) {
    return JsonTrees.prettyPrint(tree(verdict, /* failure= */ Optional.empty(), checkNanos));
  }

  /** The verdict of a run, with what the run has tested. */
  public static String toJson(
      Outcome outcome, long checkNanos, Coverage coverage, List<FaultRecord> faults) {
    ObjectNode root = tree(outcome.verdict(), outcome.storeFailure(), checkNanos);
    OutcomeJson.write(outcome, root);
    ObjectNode tested = root.putObject("tested");
    tested.setAll((ObjectNode) JsonTrees.toTree(coverage.total()));
    tested.set("nodes", JsonTrees.toTree(coverage.nodes()));
    coverage.leaderChanges().ifPresent(changes -> tested.put("leaderChanges", changes));
    coverage
        .syncedWrites()
        .ifPresent(counts -> tested.set("syncedWrites", JsonTrees.toTree(counts)));
    var faultsArray = tested.putArray("faults");
    faults.forEach(fault ->
        FaultsJson.fillExposure(faultsArray.addObject().put("fault", fault.label()), fault));
    Coverage.ReadBack readBack = coverage.readBack();
    ObjectNode objects =
        tested
            .putObject("objects")
            .put("changed", readBack.changed())
            .put("readBack", readBack.readAtAnyNode());
    readBack.byNode().forEach(objects.putObject("readBackAt")::put);
    fillBackground(tested, coverage.background());
    NotTestedText.sentences(coverage.notTested()).forEach(tested.putArray("advice")::add);
    root.set("notTested", JsonRecords.toTree(coverage.notTested()));
    return JsonTrees.prettyPrint(root);
  }

  private static ObjectNode tree(Verdict verdict, Optional<StoreFailure> failure, long checkNanos) {
    ObjectNode root = StoredJsonFormat.VERDICT.newObject();
    failure.ifPresent(it -> root.put(FAILURE, it.label()));
    fillVerdict(root, verdict);
    fillKnossosOpinion(root, verdict);
    return root.put("checkMillis", checkNanos / 1_000_000);
  }

  /** Adds the verdict of Knossos, if it checked the history, too. */
  private static void fillKnossosOpinion(ObjectNode root, Verdict verdict) {
    SecondOpinion.findIn(verdict)
        .ifPresent(opinion ->
            root.putObject("secondOpinion")
                .put("checker", opinion.knossos().checker())
                .put("verdict", label(opinion.knossos().validity()))
                .put("comparison", opinion.comparison().label()));
  }

  private static String label(Validity validity) {
    return validity.name().toLowerCase(Locale.ROOT);
  }

  /**
   * The history that {@code minos check} has checked.
   *
   * @param model the objects' model
   * @param modelSource how the model was chosen: "asked" (by the user), or "operations" or "run"
   *     (inferred from that source)
   * @param missingEvents events missing because malformed lines were skipped
   * @param jepsen Jepsen's verdict, if stored next to the history
   */
  public record CheckedFile(
      String file,
      String model,
      String modelSource,
      long operations,
      long objects,
      MissingEventCounts missingEvents,
      Optional<JepsenResults> jepsen) {}

  /** Formats the output of {@code minos check --json}: one line, with its line break. */
  public static String resultLine(CheckedFile checkedFile, Verdict verdict, long checkNanos) {
    ObjectNode root = StoredJsonFormat.CHECK.newObject().put("file", checkedFile.file());
    root.put("model", checkedFile.model()).put("modelFrom", checkedFile.modelSource());
    root.put("operations", checkedFile.operations()).put("objects", checkedFile.objects());
    root.put("skipped", checkedFile.missingEvents().lineCount());
    if (checkedFile.missingEvents().lineCount() > 0) {
      ObjectNode omitted = root.putObject("omitted");
      checkedFile.missingEvents().byLabel().forEach(omitted::put);
    }
    fillVerdict(root, verdict);
    fillKnossosOpinion(root, verdict);
    checkedFile
        .jepsen()
        .ifPresent(jepsenResults -> {
          ObjectNode jepsen = root.putObject("jepsen").put("verdict", jepsenResults.validity());
          jepsen.put("agrees", jepsenAgrees(jepsenResults, verdict.validity()));
          jepsenResults.failedCheckers().forEach(jepsen.putArray("checkers")::add);
        });
    root.put("checkMillis", checkNanos / 1_000_000);
    return root + "\n";
  }

  /** Whether Jepsen came to the same verdict. */
  public static boolean jepsenAgrees(JepsenResults jepsenResults, Validity validity) {
    return jepsenResults.validity().equals(label(validity));
  }

  /** The line to print instead of {@link #resultLine} for an unreadable history. */
  public static String unreadableLine(String file, String error) {
    return StoredJsonFormat.CHECK.newObject().put("file", file).put("error", error) + "\n";
  }

  /** The line to print instead of {@link #resultLine} if two checkers disagree. */
  public static String disagreementLine(String file, SecondOpinion opinion) {
    ObjectNode root = StoredJsonFormat.CHECK.newObject().put("file", file);
    root.put("error", opinion.disagreementText());
    fillKnossosOpinion(root, opinion.combined());
    return root + "\n";
  }

  /** Reads the outcome of a run; empty if it has not ended, or was killed. */
  public static Optional<Outcome> read(RunFolder folder) throws FileAccessException {
    return folder.readJson(
        StoredJsonFormat.VERDICT, root -> OutcomeJson.read(readVerdict(root), root));
  }

  /**
   * Whether the store acknowledged any ballast (background writes); false without a verdict.json.
   */
  static boolean hasBallast(RunFolder folder) throws FileAccessException {
    return folder
        .readJson(StoredJsonFormat.VERDICT, root -> root.path("tested").has("ballast"))
        .orElse(false);
  }

  /** The end times of the first wrong read of ballast, and of the write it missed. */
  public static List<Long> readBallastViolationTimes(RunFolder folder) throws FileAccessException {
    return folder
        .readJson(StoredJsonFormat.VERDICT, root -> root.at("/tested/ballast").findValues("nanos"))
        .stream()
        .flatMap(List::stream)
        .map(it -> it.asLong(0))
        .toList();
  }

  /** The index of the violating operation for each failed object. */
  public static Set<Long> rejectedOpIndices(RunFolder folder) throws FileAccessException {
    return folder.readJson(StoredJsonFormat.VERDICT, root -> root.findValues("refused")).stream()
        .flatMap(List::stream)
        .map(it -> it.asLong(0))
        .collect(Collectors.toSet());
  }

  private static void fillBackground(ObjectNode tested, BackgroundResults background) {
    if (background.ballast().changes() > 0) {
      tested.set("ballast", JSON.valueToTree(background.ballast()));
    }
    background
        .maintenance()
        .forEach(
            (kind, count) -> tested.withObjectProperty("maintenance").put(kind.label(), count));
    if (background.syscallKinds().seen() > 0) {
      tested.set("kindsOfCalls", JSON.valueToTree(background.syscallKinds()));
    }
    if (!background.errorPaths().states().isEmpty()) {
      tested.set("errorPaths", JSON.valueToTree(background.errorPaths().labels()));
    }
    background
        .situations()
        .forEach((situation, count) ->
            tested.withObjectProperty("reached").put(situation.label(), count));
    background
        .replicas()
        .agreeing()
        .forEach(node -> tested.withArrayProperty("agreeing").add(node));
  }

  private static void fillVerdict(ObjectNode node, Verdict verdict) {
    node.put("verdict", label(verdict.validity())).put("checker", verdict.checker());
    verdict.reasons().forEach(node.putArray("reasons")::add);
    verdict
        .counterexample()
        .ifPresent(
            counterexample -> fillCounterexample(node.putObject("counterexample"), counterexample));
    if (!verdict.parts().isEmpty()) {
      var parts = node.putArray("parts");
      verdict.parts().forEach(part -> fillVerdict(parts.addObject(), part));
    }
  }

  /**
   * Identifies operations by the index of their invocation in the history. {@code refused} is the
   * operation that fits no legal order, {@code core} lists the contradicting operations, and {@code
   * possible} the states that the object could have had.
   */
  private static void fillCounterexample(ObjectNode node, Counterexample counterexample) {
    node.put("refused", counterexample.refused().invocation().index());
    var core = node.putArray("core");
    counterexample.core().forEach(operation -> core.add(operation.invocation().index()));
    counterexample.possible().forEach(node.putArray("possible")::add);
    node.put("rule", counterexample.certificate().anomalyName());
  }

  private static Verdict readVerdict(JsonNode node) {
    return new Verdict(
        Validity.valueOf(node.path("verdict").asString("").toUpperCase(Locale.ROOT)),
        node.path("checker").asString(""),
        JsonTrees.strings(node.path("reasons")),
        node.path("parts").valueStream().map(VerdictJson::readVerdict).toList());
  }
}
