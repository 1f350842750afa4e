package minos.run.trust;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.run.Coverage;
import minos.run.RunResult;
import minos.untested.NotTested;
import minos.untested.NotTested.Importance;
import minos.untested.NotTested.Kind;

/**
 * What the operations and faults of a run were too small, too short or too weakly checked to show.
 *
 * @param isOwnWorkload whether the user wrote the workload, so that Minos knows nothing of its
 *     values
 */
record LoadLimits(RunResult result, boolean isOwnWorkload) {
  private static final String OWN_CHECKER = "check that with a 'checker' of your own";

  Stream<NotTested> entries() {
    return Stream.of(sizes(), outages(), checks()).flatMap(entries -> entries);
  }

  private Stream<NotTested> sizes() {
    Coverage coverage = result.operations().coverage();
    List<String> names = new ArrayList<>(List.of("many keys"));
    if (hasSucceeded("enqueue") || hasSucceeded("append")) {
      names.add("long queues and lists");
    }
    if (!isOwnWorkload) {
      names.add("large or non-numeric values");
    }
    // A damaged snapshot proves that there was one.
    if (UntestedFaults.counted(result.faults()).stream()
        .noneMatch(FaultTopic.DAMAGED_SNAPSHOTS::has)) {
      names.add("snapshots and compaction");
    }
    long objects = coverage.readBack().changed();
    String reason =
        String.format(
            Locale.ROOT,
            "a run made only %,d small changes to %,d %s",
            coverage.total().changes(),
            objects,
            objects == 1 ? "object" : "objects");
    return names.stream()
        .map(name ->
            new NotTested(
                Kind.OBJECTS,
                Importance.HIGH,
                name,
                reason,
                "lower the store's limits and thresholds, or add a workload of your own"));
  }

  private Stream<NotTested> outages() {
    return result.faults().stream()
        .filter(fault ->
            Set.of(Fault.Family.PARTITION, Fault.Family.KILL, Fault.Family.PAUSE)
                .contains(fault.fault().family()))
        .filter(FaultRecord::proven)
        .mapToLong(FaultRecord::inForceNanos)
        .max()
        .stream()
        .mapToObj(nanos ->
            new NotTested(
                Kind.FAULTS,
                Importance.HIGH,
                "long outages (show timeouts and retries)",
                "the longest in a run lasted " + RunTrustCheck.seconds(nanos),
                "raise 'takeover' above the store's timeouts"));
  }

  private Stream<NotTested> checks() {
    Stream<NotTested> refusals =
        Stream.of("cas", "acquire")
            .filter(this::hasSucceeded)
            .map(f ->
                new NotTested(
                    Kind.OPERATIONS,
                    Importance.HIGH,
                    "whether a refused " + f + " was rightly refused",
                    "Minos checks only that it had no effect",
                    OWN_CHECKER));
    Stream<NotTested> owners =
        Stream.of("release")
            .filter(this::hasSucceeded)
            .map(f ->
                new NotTested(
                    Kind.OPERATIONS,
                    Importance.HIGH,
                    "whether only the owner can release a lock",
                    "the models of locks know no owners",
                    OWN_CHECKER));
    return isOwnWorkload ? Stream.empty() : Stream.concat(owners, refusals);
  }

  private boolean hasSucceeded(String f) {
    RunResult.Counts counts = result.operations().counts().get(f);
    return counts != null && counts.ok() > 0;
  }
}
