package minos.run.trust;

import static minos.cluster.StoreEvent.Kind.COMPACTION;
import static minos.cluster.StoreEvent.Kind.LOG_ROLL;
import static minos.cluster.StoreEvent.Kind.SNAPSHOT;
import static minos.cluster.StoreEvent.Kind.SNAPSHOT_INSTALL;
import static minos.untested.NotTested.Importance.HIGH;
import static minos.untested.NotTested.Importance.LOW;
import static minos.untested.NotTested.Importance.REQUIRED;
import static minos.untested.NotTested.Kind.FAULTS;
import static minos.untested.NotTested.Kind.NODES;
import static minos.untested.NotTested.Kind.OBJECTS;
import static minos.untested.NotTested.Kind.OPERATIONS;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import minos.cluster.StateRequest;
import minos.cluster.StoreEvent;
import minos.cluster.SystemCalls;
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
    List<NotTested> gaps = new ArrayList<>();
    addDataAssumedDurable(gaps);
    addWriteCount(gaps);
    addSituations(gaps);
    addMaintenance(gaps);
    addBallast(gaps);
    addReplicas(gaps);
    addCollectionSizes(gaps);
    addOutages(gaps);
    addChecker(gaps);
    return gaps.stream();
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
    if (hasSeen(SNAPSHOT_INSTALL)) {
      subjects.add(Subjects.SNAPSHOT_CATCH_UP);
    }
    if (nodeCount > 1) {
      subjects.add(Subjects.REPLICA_CATCH_UP);
    }
    if (result.operations().hasMismatch()) {
      subjects.add(Subjects.refusalOf("cas"));
    }
    return subjects.stream();
  }

  private BackgroundResults background() {
    return result.operations().coverage().background();
  }

  /** The data that power losses kept ("spared"), since Minos could not safely discard it. */
  private void addDataAssumedDurable(List<NotTested> gaps) {
    for (SystemCalls.Spared data : new TreeSet<>(background().syscallKinds().spared())) {
      String subject = "the loss of " + data.description();
      gaps.add(
          new NotTested(FAULTS, HIGH, subject, "Minos assumes that it is durable", data.remedy()));
    }
  }

  private void addWriteCount(List<NotTested> gaps) {
    long changes = result.operations().coverage().total().changes();
    if (result.faultPlan().isDense() && changes < Coverage.ACKED_WRITES_MIN) {
      String reason = "the store acknowledged only " + changes;
      gaps.add(new NotTested(OBJECTS, HIGH, Subjects.MANY_CHANGES, reason, "raise --time"));
    }
  }

  /** The unreached situations: cluster states that take several faults in the right order. */
  private void addSituations(List<NotTested> gaps) {
    if (!result.faultPlan().isDense() || nodeCount < 3 || !result.servers().reportsLeader()) {
      return;
    }
    boolean hasSystemCallFaults =
        result.faultPlan().kinds().stream().anyMatch(kind -> kind.family() == Fault.Family.CRASH);
    Stream.of(Situation.values())
        .filter(it -> !background().situations().containsKey(it))
        .filter(it -> hasSystemCallFaults || !it.needsSystemCallFault())
        // If no snapshot was installed at all, addMaintenance reports that instead.
        .filter(it -> it != Situation.LED_AFTER_SNAPSHOT || hasSeen(SNAPSHOT_INSTALL))
        .map(Situation::description)
        .forEach(it ->
            gaps.add(
                new NotTested(FAULTS, HIGH, it, "not reached", "raise --time, or run more seeds")));
  }

  private boolean hasSeen(StoreEvent.Kind event) {
    return background().eventCount(event) > 0;
  }

  private void addBallast(List<NotTested> gaps) {
    BallastLimits limits = plan.ballast();
    BackgroundResults.Ballast written = background().ballast();
    if (written.changes() == 0) {
      addMissingBallast(gaps, limits);
      return;
    }
    long unread = written.keys() - written.readBack();
    if (unread > 0) {
      String count =
          String.format(Locale.ROOT, "%,d of %,d were not read in the end", unread, written.keys());
      gaps.add(
          new NotTested(
              OBJECTS, REQUIRED, "keys of ballast", count, "look at the logs of the nodes"));
    }
    if (!written.cutShortAt().isEmpty()) {
      String reason = "reading it back took too long at " + String.join(", ", written.cutShortAt());
      gaps.add(new NotTested(OBJECTS, HIGH, BALLAST_AT_EACH_NODE, reason, "raise --recovery"));
    }
    if (limits.reductionReason().isPresent()) {
      String remedy = "if the store takes more, let 'write' and 'read' pass strings";
      gaps.add(
          new NotTested(
              OBJECTS, HIGH, Subjects.LARGE_VALUES, limits.reductionReason().get(), remedy));
    } else if (written.largestBytes() < BallastLimits.DEFAULT_VALUE_SIZE.bytes() / 2) {
      String reason = "the largest had " + BallastLimits.formatSize(written.largestBytes());
      gaps.add(
          new NotTested(
              OBJECTS, HIGH, Subjects.LARGE_VALUES, reason, "raise --time, or --set ballast"));
    }
    if (!limits.supportsDeletes()) {
      String reason = "no delete succeeded at the start, or there is none";
      gaps.add(new NotTested(OBJECTS, LOW, Subjects.DELETED_KEYS, reason, "describe 'delete'"));
    }
  }

  private static void addMissingBallast(List<NotTested> gaps, BallastLimits limits) {
    boolean acceptsBallast = limits.valueBytes().isPresent();
    if (acceptsBallast) {
      gaps.add(
          new NotTested(
              OBJECTS, HIGH, Subjects.BALLAST, "no write of ballast succeeded", "raise --time"));
      return;
    }
    boolean isOff = limits.equals(BallastLimits.NOT_REQUESTED);
    String reason = limits.reductionReason().orElse("the run had no ballast");
    String remedy = isOff ? "use --set ballast=1m" : "ballast needs 'read' and 'write' of any key";
    gaps.add(new NotTested(OBJECTS, HIGH, Subjects.BALLAST, reason, remedy));
  }

  /** Maintenance means snapshots, compactions and new log files. */
  private void addMaintenance(List<NotTested> gaps) {
    boolean watchesMaintenance =
        result.faultPlan().schedule().reactsToStore() || plan.ballast().valueBytes().isPresent();
    if (!watchesMaintenance) {
      String reason = "Minos looks for them only with ballast or dense faults";
      String remedy = "use --fault-schedule dense";
      gaps.add(new NotTested(OBJECTS, HIGH, Subjects.SNAPSHOTS, reason, remedy));
      gaps.add(new NotTested(OBJECTS, LOW, COMPACTIONS, reason, remedy));
      return;
    }
    long changes =
        background().ballast().changes() + result.operations().coverage().total().changes();
    String noneSeenReason = String.format(Locale.ROOT, "none was seen in %,d changes", changes);
    // Installing or damaging a snapshot proves that a snapshot existed.
    boolean hasSnapshot =
        hasSeen(SNAPSHOT)
            || hasSeen(SNAPSHOT_INSTALL)
            || UntestedFaults.testedFaults(result.faults()).stream()
                .anyMatch(BugClass.DAMAGED_SNAPSHOTS.topic()::includes);
    if (!hasSnapshot) {
      gaps.add(
          new NotTested(OBJECTS, HIGH, Subjects.SNAPSHOTS, noneSeenReason, LOWER_THRESHOLD_REMEDY));
    }
    if (nodeCount > 1 && !hasSeen(SNAPSHOT_INSTALL)) {
      String reason = "no node's output said that it received one";
      String remedy = "let the store keep a shorter log, or log 'installed snapshot'";
      gaps.add(
          new NotTested(
              OBJECTS, hasSnapshot ? HIGH : LOW, Subjects.SNAPSHOT_CATCH_UP, reason, remedy));
    }
    if (!hasSeen(LOG_ROLL) && !hasSeen(COMPACTION)) {
      gaps.add(new NotTested(OBJECTS, LOW, COMPACTIONS, noneSeenReason, LOWER_THRESHOLD_REMEDY));
    }
  }

  /** A gap if nothing showed each replica's own state, so a lagging one could go unnoticed. */
  private void addReplicas(List<NotTested> gaps) {
    boolean areReplicasCovered =
        nodeCount == 1
            || plan.stateRequest() != StateRequest.NONE
            || background().replicas().agreeing().size() >= nodeCount;
    if (!areReplicasCovered) {
      String reason = "a node may refuse reads or pass them on";
      gaps.add(new NotTested(NODES, HIGH, Subjects.REPLICA_CATCH_UP, reason, "describe 'state'"));
    }
  }

  private void addCollectionSizes(List<NotTested> gaps) {
    if (successfulOperations("enqueue", "append").findAny().isPresent()) {
      String reason = "the workload keeps them short, and ballast has only registers";
      gaps.add(
          new NotTested(
              OBJECTS, HIGH, Subjects.LONG_COLLECTIONS, reason, "add a workload of your own"));
    }
  }

  /** Reports the run's longest outage, since any longer one is untested. */
  private void addOutages(List<NotTested> gaps) {
    Set<Fault.Family> outages =
        Set.of(Fault.Family.PARTITION, Fault.Family.KILL, Fault.Family.PAUSE);
    OptionalLong longest =
        result.faults().stream()
            .filter(fault -> fault.proven() && outages.contains(fault.fault().family()))
            .mapToLong(FaultRecord::activeNanos)
            .max();
    if (longest.isPresent()) {
      String reason =
          "in one run, the longest lasted " + RunTrustCheck.formatSeconds(longest.getAsLong());
      gaps.add(
          new NotTested(
              FAULTS,
              HIGH,
              Subjects.LONG_OUTAGES,
              reason,
              "raise 'takeover' above the store's timeouts"));
    }
  }

  private void addChecker(List<NotTested> gaps) {
    if (isUserWorkload) {
      return;
    }
    if (result.operations().hasSucceeded("release")) {
      String reason = "the lock models do not track owners";
      gaps.add(new NotTested(OPERATIONS, HIGH, Subjects.LOCK_OWNER, reason, CUSTOM_CHECKER_REMEDY));
    }
    String reason = "Minos checks only that it had no effect";
    successfulOperations("cas", "acquire")
        .filter(f -> !(f.equals("cas") && result.operations().hasMismatch()))
        .forEach(f ->
            gaps.add(
                new NotTested(
                    OPERATIONS, HIGH, Subjects.refusalOf(f), reason, CUSTOM_CHECKER_REMEDY)));
  }

  private Stream<String> successfulOperations(String... operations) {
    return Stream.of(operations).filter(result.operations()::hasSucceeded);
  }
}
