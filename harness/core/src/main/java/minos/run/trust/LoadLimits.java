package minos.run.trust;

import java.util.Set;
import java.util.stream.Stream;
import minos.fault.Fault;
import minos.fault.FaultRecord;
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
    return Stream.of("enqueue", "append")
        .filter(this::hasSucceeded)
        .limit(1)
        .map(any ->
            new NotTested(
                Kind.OBJECTS,
                Importance.HIGH,
                "long queues and lists",
                "the workload keeps them short, and ballast has only registers",
                "add a workload of your own"));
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
