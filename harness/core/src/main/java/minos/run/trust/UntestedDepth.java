package minos.run.trust;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import minos.cluster.StateRequest;
import minos.cluster.StoreEvent;
import minos.run.BallastLimits;
import minos.run.Depth;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.untested.NotTested;
import minos.untested.NotTested.Importance;

/** Finds the paths of a described store that a run has not reached for lack of data, and why. */
record UntestedDepth(RunPlan.Deep plan, RunResult result, int nodes) {
  private static final String LOWER_THRESHOLD =
      "lower the store's threshold; Minos looks in its output and its 'files'";

  Stream<NotTested> entries() {
    return Stream.of(maintenance(), ballast(), replicas()).flatMap(entries -> entries);
  }

  private Depth depth() {
    return result.operations().coverage().depth();
  }

  private Stream<NotTested> ballast() {
    BallastLimits limits = plan.ballast();
    Depth.Ballast written = depth().ballast();
    if (written.changes() == 0) {
      boolean isOff = limits.equals(BallastLimits.OFF);
      return Stream.of(
          entry(
              Importance.HIGH,
              "many keys and large values",
              limits
                  .reason()
                  .orElse(isOff ? "the run had no ballast" : "no write of ballast succeeded"),
              isOff ? "use --set ballast=1m" : "ballast needs 'read' and 'write' of any key"));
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
          entry(Importance.REQUIRED, "keys of ballast", count, "look at the logs of the nodes"));
    }
    if (limits.reason().isPresent()
        || written.largestBytes() < BallastLimits.USUAL_SIZE.bytes() / 2) {
      entries.add(
          entry(
              Importance.HIGH,
              "large values",
              limits
                  .reason()
                  .orElse("the largest had " + BallastLimits.size(written.largestBytes())),
              limits.reason().isPresent()
                  ? "if the store takes more, let 'write' and 'read' pass texts"
                  : "raise --time, or --set ballast"));
    }
    if (!limits.deletes()) {
      entries.add(
          entry(
              Importance.LOW,
              "deleted keys",
              "no delete succeeded at the start, or there is none",
              "describe 'delete'"));
    }
    return entries.stream();
  }

  private Stream<NotTested> maintenance() {
    long changes = depth().ballast().changes() + result.operations().coverage().total().changes();
    String none = String.format(Locale.ROOT, "none was seen in %,d changes", changes);
    // A damaged snapshot proves that there was one.
    boolean hasSnapshot =
        depth().count(StoreEvent.Kind.SNAPSHOT) > 0
            || UntestedFaults.counted(result.faults()).stream()
                .anyMatch(FaultTopic.DAMAGED_SNAPSHOTS::has);
    List<NotTested> entries = new ArrayList<>();
    if (!hasSnapshot) {
      entries.add(entry(Importance.HIGH, "snapshots", none, LOWER_THRESHOLD));
    }
    if (nodes > 1 && depth().count(StoreEvent.Kind.SNAPSHOT_INSTALL) == 0) {
      entries.add(
          entry(
              hasSnapshot ? Importance.HIGH : Importance.LOW,
              "catching up by a snapshot",
              "no node's output said that it received one",
              "let the store keep a shorter log, or log 'installed snapshot'"));
    }
    if (depth().count(StoreEvent.Kind.LOG_ROLL) + depth().count(StoreEvent.Kind.COMPACTION) == 0) {
      entries.add(entry(Importance.LOW, "compactions and new log files", none, LOWER_THRESHOLD));
    }
    return entries.stream();
  }

  private Stream<NotTested> replicas() {
    return nodes == 1 || plan.state() != StateRequest.NONE || depth().agreeing().size() >= nodes
        ? Stream.empty()
        : Stream.of(
            new NotTested(
                NotTested.Kind.NODES,
                Importance.HIGH,
                "whether every replica catches up",
                "a node may refuse reads or pass them on",
                "describe 'state'"));
  }

  private static NotTested entry(Importance importance, String what, String reason, String remedy) {
    return new NotTested(NotTested.Kind.OBJECTS, importance, what, reason, remedy);
  }
}
