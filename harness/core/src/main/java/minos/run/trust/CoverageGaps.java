package minos.run.trust;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import minos.cluster.StateRequest;
import minos.cluster.StoreEvent;
import minos.fault.BugClass;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.Situation;
import minos.run.BackgroundResults;
import minos.run.BallastLimits;
import minos.run.Coverage;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.untested.NotTested;
import minos.untested.NotTested.Importance;
import minos.untested.NotTested.Kind;
import minos.untested.Subjects;

/**
 * Lists a run's coverage gaps with reasons: too little data, short faults, or weak checks. Applies
 * only to stores that have a description. Ballast is the background load of many keys and large
 * values.
 *
 * @param isUserWorkload whether the user wrote the workload; its values are then opaque to Minos
 */
record CoverageGaps(
    RunPlan.BackgroundPlan plan, RunResult result, int nodeCount, boolean isUserWorkload) {
  private static final String COMPACTIONS = "compactions and new log files";
  private static final String BALLAST_AT_EACH_NODE = "all ballast at each node";
  private static final String CUSTOM_CHECKER_REMEDY = "check that with a 'checker' of your own";
  private static final String LOWER_THRESHOLD_REMEDY =
      "lower the store's threshold; Minos looks in its output and its 'files'";

  Stream<NotTested> entries() {
    return Stream.of(
            dataAssumedDurable(),
            writeCountGaps(),
            situationGaps(),
            maintenanceGaps(),
            ballastGaps(),
            replicaGaps(),
            collectionSizeGaps(),
            outageGaps(),
            checkerGaps())
        .flatMap(entries -> entries);
  }

  /** See {@link NotTestedFinder#attemptedSubjects}. */
  Stream<String> attemptedSubjects() {
    List<String> subjects = new ArrayList<>(List.of(Subjects.SNAPSHOTS, COMPACTIONS));
    background().situations().keySet().forEach(it -> subjects.add(it.description()));
    if (result.operations().coverage().total().changes() >= Coverage.ACKED_WRITES_MIN) {
      subjects.add(Subjects.MANY_CHANGES);
    }
    if (background().ballast().changes() > 0) {
      subjects.addAll(List.of(Subjects.BALLAST, Subjects.LARGE_VALUES, Subjects.DELETED_KEYS));
      subjects.add(BALLAST_AT_EACH_NODE);
    }
    if (background().eventCount(StoreEvent.Kind.SNAPSHOT_INSTALL) > 0) {
      subjects.add(Subjects.SNAPSHOT_CATCH_UP);
    }
    if (nodeCount > 1) {
      subjects.add(Subjects.REPLICA_CATCH_UP);
    }
    return subjects.stream();
  }

  private BackgroundResults background() {
    return result.operations().coverage().background();
  }

  /** The data that power losses kept ("spared"), since Minos could not safely discard it. */
  private Stream<NotTested> dataAssumedDurable() {
    return background().syscallKinds().spared().stream()
        .sorted()
        .map(data ->
            new NotTested(
                Kind.FAULTS,
                Importance.HIGH,
                "the loss of " + data.description(),
                "Minos assumes that it is durable",
                data.remedy()));
  }

  private Stream<NotTested> writeCountGaps() {
    long changes = result.operations().coverage().total().changes();
    return result.faultPlan().isDense() && changes < Coverage.ACKED_WRITES_MIN
        ? Stream.of(
            objectGap(
                Importance.HIGH,
                Subjects.MANY_CHANGES,
                "the store acknowledged only " + changes,
                "raise --time"))
        : Stream.empty();
  }

  /** The unreached situations: cluster states that take several faults in the right order. */
  private Stream<NotTested> situationGaps() {
    if (!result.faultPlan().isDense() || nodeCount < 3 || !result.servers().reportsLeader()) {
      return Stream.empty();
    }
    boolean hasSystemCallFaults =
        result.faultPlan().kinds().stream().anyMatch(kind -> kind.family() == Fault.Family.CRASH);
    return Stream.of(Situation.values())
        .filter(it -> !background().situations().containsKey(it))
        .filter(it -> hasSystemCallFaults || !it.needsSystemCallFault())
        // If no snapshot was installed at all, maintenanceGaps reports that instead.
        .filter(it ->
            it != Situation.LED_AFTER_SNAPSHOT
                || background().eventCount(StoreEvent.Kind.SNAPSHOT_INSTALL) > 0)
        .map(it ->
            new NotTested(
                Kind.FAULTS,
                Importance.HIGH,
                it.description(),
                "not reached",
                "raise --time, or run more seeds"));
  }

  private Stream<NotTested> ballastGaps() {
    BallastLimits limits = plan.ballast();
    BackgroundResults.Ballast written = background().ballast();
    if (written.changes() == 0) {
      return Stream.of(missingBallastGap(limits));
    }
    List<NotTested> entries = new ArrayList<>();
    if (written.readBack() < written.keys()) {
      String count =
          String.format(
              Locale.ROOT,
              "%,d of %,d were not read in the end",
              written.keys() - written.readBack(),
              written.keys());
      entries.add(
          objectGap(
              Importance.REQUIRED, "keys of ballast", count, "look at the logs of the nodes"));
    }
    if (!written.cutShortAt().isEmpty()) {
      String reason = "reading it back took too long at " + String.join(", ", written.cutShortAt());
      entries.add(objectGap(Importance.HIGH, BALLAST_AT_EACH_NODE, reason, "raise --recovery"));
    }
    boolean wasSizeReduced = limits.reductionReason().isPresent();
    if (wasSizeReduced || written.largestBytes() < BallastLimits.DEFAULT_VALUE_SIZE.bytes() / 2) {
      entries.add(
          objectGap(
              Importance.HIGH,
              Subjects.LARGE_VALUES,
              limits
                  .reductionReason()
                  .orElse("the largest had " + BallastLimits.formatSize(written.largestBytes())),
              wasSizeReduced
                  ? "if the store takes more, let 'write' and 'read' pass strings"
                  : "raise --time, or --set ballast"));
    }
    if (!limits.supportsDeletes()) {
      entries.add(
          objectGap(
              Importance.LOW,
              Subjects.DELETED_KEYS,
              "no delete succeeded at the start, or there is none",
              "describe 'delete'"));
    }
    return entries.stream();
  }

  private static NotTested missingBallastGap(BallastLimits limits) {
    boolean acceptsBallast = limits.valueBytes().isPresent();
    if (acceptsBallast) {
      return objectGap(
          Importance.HIGH, Subjects.BALLAST, "no write of ballast succeeded", "raise --time");
    }
    boolean isOff = limits.equals(BallastLimits.NOT_REQUESTED);
    return objectGap(
        Importance.HIGH,
        Subjects.BALLAST,
        limits.reductionReason().orElse("the run had no ballast"),
        isOff ? "use --set ballast=1m" : "ballast needs 'read' and 'write' of any key");
  }

  /** Maintenance means snapshots, compactions and new log files. */
  private Stream<NotTested> maintenanceGaps() {
    boolean watchesMaintenance =
        result.faultPlan().schedule().reactsToStore() || plan.ballast().valueBytes().isPresent();
    if (!watchesMaintenance) {
      String reason = "Minos looks for them only with ballast or dense faults";
      String remedy = "use --fault-schedule dense";
      return Stream.of(
          objectGap(Importance.HIGH, Subjects.SNAPSHOTS, reason, remedy),
          objectGap(Importance.LOW, COMPACTIONS, reason, remedy));
    }
    long changes =
        background().ballast().changes() + result.operations().coverage().total().changes();
    String noneSeenReason = String.format(Locale.ROOT, "none was seen in %,d changes", changes);
    // Installing or damaging a snapshot proves that a snapshot existed.
    boolean hasSnapshot =
        background().eventCount(StoreEvent.Kind.SNAPSHOT) > 0
            || background().eventCount(StoreEvent.Kind.SNAPSHOT_INSTALL) > 0
            || UntestedFaults.testedFaults(result.faults()).stream()
                .anyMatch(BugClass.DAMAGED_SNAPSHOTS.topic()::includes);
    List<NotTested> entries = new ArrayList<>();
    if (!hasSnapshot) {
      entries.add(
          objectGap(Importance.HIGH, Subjects.SNAPSHOTS, noneSeenReason, LOWER_THRESHOLD_REMEDY));
    }
    if (nodeCount > 1 && background().eventCount(StoreEvent.Kind.SNAPSHOT_INSTALL) == 0) {
      entries.add(
          objectGap(
              hasSnapshot ? Importance.HIGH : Importance.LOW,
              Subjects.SNAPSHOT_CATCH_UP,
              "no node's output said that it received one",
              "let the store keep a shorter log, or log 'installed snapshot'"));
    }
    if (background().eventCount(StoreEvent.Kind.LOG_ROLL) == 0
        && background().eventCount(StoreEvent.Kind.COMPACTION) == 0) {
      entries.add(objectGap(Importance.LOW, COMPACTIONS, noneSeenReason, LOWER_THRESHOLD_REMEDY));
    }
    return entries.stream();
  }

  /** A gap if nothing showed each replica's own state, so a lagging one could go unnoticed. */
  private Stream<NotTested> replicaGaps() {
    boolean areReplicasCovered =
        nodeCount == 1
            || plan.stateRequest() != StateRequest.NONE
            || background().replicas().agreeing().size() >= nodeCount;
    return areReplicasCovered
        ? Stream.empty()
        : Stream.of(
            new NotTested(
                Kind.NODES,
                Importance.HIGH,
                Subjects.REPLICA_CATCH_UP,
                "a node may refuse reads or pass them on",
                "describe 'state'"));
  }

  private Stream<NotTested> collectionSizeGaps() {
    String reason = "the workload keeps them short, and ballast has only registers";
    if (successfulOperations("enqueue", "append").findAny().isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
        objectGap(
            Importance.HIGH, Subjects.LONG_COLLECTIONS, reason, "add a workload of your own"));
  }

  /** Reports the run's longest outage, since any longer one is untested. */
  private Stream<NotTested> outageGaps() {
    return result.faults().stream()
        .filter(fault ->
            Set.of(Fault.Family.PARTITION, Fault.Family.KILL, Fault.Family.PAUSE)
                .contains(fault.fault().family()))
        .filter(FaultRecord::proven)
        .mapToLong(FaultRecord::activeNanos)
        .max()
        .stream()
        .mapToObj(nanos ->
            new NotTested(
                Kind.FAULTS,
                Importance.HIGH,
                Subjects.LONG_OUTAGES,
                "the longest in a run lasted " + RunTrustCheck.formatSeconds(nanos),
                "raise 'takeover' above the store's timeouts"));
  }

  private Stream<NotTested> checkerGaps() {
    Stream<NotTested> lockOwnerGaps =
        successfulOperations("release")
            .map(f -> checkerGap(Subjects.LOCK_OWNER, "the lock models do not track owners"));
    Stream<NotTested> refusalGaps =
        successfulOperations("cas", "acquire")
            .map(f -> checkerGap(Subjects.refusalOf(f), "Minos checks only that it had no effect"));
    return isUserWorkload ? Stream.empty() : Stream.concat(lockOwnerGaps, refusalGaps);
  }

  private Stream<String> successfulOperations(String... operations) {
    return Stream.of(operations).filter(result.operations()::hasSucceeded);
  }

  private static NotTested checkerGap(String what, String reason) {
    return new NotTested(Kind.OPERATIONS, Importance.HIGH, what, reason, CUSTOM_CHECKER_REMEDY);
  }

  private static NotTested objectGap(
      Importance importance, String what, String reason, String remedy) {
    return new NotTested(Kind.OBJECTS, importance, what, reason, remedy);
  }
}
