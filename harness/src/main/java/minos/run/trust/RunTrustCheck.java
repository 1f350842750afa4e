package minos.run.trust;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.StoreFailure;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.Capability;
import minos.run.RunResult;

/**
 * Decides whether a run can be trusted: if a requested fault is missing or not proven, or if the
 * nodes did not serve clients, its result is unknown instead of valid.
 */
public final class RunTrustCheck {
  /** How the reason begins that a run is incomplete. */
  public static final String STOPPED = "The run was stopped";

  private static final double NANOS_PER_SECOND = 1e9;
  private static final String FAULTS = "faults";
  private static final String NODES = "nodes";
  private static final String PROGRESS = "progress";
  private static final String OVERLOADED = "The machine was overloaded";

  /** With fewer operations during a fault, it may be chance that none succeeded. */
  private static final int OPERATIONS_MIN = 10;

  private RunTrustCheck() {}

  /**
   * Returns valid, or unknown with the reasons; invalid only if the store did not recover although
   * the user promised that it would.
   */
  public static Verdict of(RunResult result) {
    FaultTrustCheck faults = new FaultTrustCheck(result);
    List<Verdict> parts =
        List.of(
            verdict(FAULTS, faults.doubts()),
            nodes(result),
            verdict(PROGRESS, progress(result)),
            ClientRecoveryCheck.of(result));
    List<String> reasons =
        parts.stream()
            .sorted(Comparator.comparing(part -> StoreFailure.in(part).isEmpty()))
            .flatMap(part -> part.reasons().stream())
            .toList();
    boolean isExplained =
        result.stopped()
            || !result.servers().deaths().isEmpty()
            || faults.hasMissed()
            || neverSucceeded(result).findAny().isPresent();
    return new Verdict(
        parts.stream().map(Verdict::validity).reduce(Validity.VALID, Validity::and),
        "run",
        reasons.isEmpty() || isExplained ? reasons : withLoad(reasons, result.servers().overload()),
        parts);
  }

  /**
   * Names the kinds of faults that Minos chose but that have tested nothing; empty if there are
   * none.
   */
  public static Optional<String> remark(RunResult result) {
    List<String> kinds = new FaultTrustCheck(result).withoutTurn();
    return kinds.isEmpty() || result.asked().needsEachKind() || result.stopped()
        ? Optional.empty()
        : Optional.of(
            "not tested in this run: %s; a longer --time gives each fault more turns"
                .formatted(String.join(", ", kinds)));
  }

  /** Whether a verdict names the load of the machine as a possible reason. */
  public static boolean blamesLoad(Verdict verdict) {
    return verdict.reasons().stream().anyMatch(reason -> reason.startsWith(OVERLOADED));
  }

  /** Whether a part of the verdict is meaningful only if the run was not stopped early. */
  public static boolean isAboutWholeRun(Verdict part) {
    return List.of(FAULTS, PROGRESS, ClientRecoveryCheck.NAME).contains(part.checker());
  }

  /**
   * Adds to the reasons that the machine was overloaded, which may explain them if nothing else
   * does; overload alone is no reason.
   */
  private static List<String> withLoad(List<String> reasons, Optional<String> overload) {
    return Stream.concat(
            reasons.stream(),
            overload.stream().map(load -> OVERLOADED + ", which may explain this: " + load + "."))
        .toList();
  }

  private static Verdict verdict(String name, List<String> reasons) {
    return reasons.isEmpty()
        ? Verdict.valid(name)
        : new Verdict(Validity.UNKNOWN, name, reasons, List.of());
  }

  private static Verdict nodes(RunResult result) {
    List<String> deaths =
        result.servers().deaths().stream()
            .map(death ->
                "Node failed without an injected fault: "
                    + death
                    + (death.endsWith(".") ? "" : "."))
            .toList();
    return deaths.isEmpty()
        ? Verdict.valid(NODES)
        : StoreFailure.SERVER_FAILED.verdict(Validity.UNKNOWN, NODES, deaths);
  }

  private static List<String> progress(RunResult result) {
    List<String> reasons =
        new SuccessRate(result.operations().counts(), result.operations().errors())
            .tooFew(result.recovery().reads().succeeded(), " under load")
            .map(List::of)
            .orElseGet(() -> Stream.concat(neverSucceeded(result), stalls(result)).toList());
    if (!result.stopped() || result.recovery().extinct()) {
      return reasons;
    }
    String stopped =
        "%s after %s, before it was complete."
            .formatted(STOPPED, seconds(result.phases().getFirst().endNanos()));
    return Stream.concat(reasons.stream(), Stream.of(stopped)).toList();
  }

  private static Stream<String> neverSucceeded(RunResult result) {
    return new SuccessRate(result.operations().counts(), result.operations().errors())
        .neverSucceeded();
  }

  /**
   * Faults that left a majority, and overlapped no other fault, but during which no operation
   * succeeded.
   */
  private static Stream<String> stalls(RunResult result) {
    return result.faults().stream()
        .filter(fault ->
            fault.service().leavesMajority()
                && fault.service().ok() == 0
                && fault.service().operations() >= OPERATIONS_MIN)
        .filter(fault -> fault.inForceNanos() >= result.servers().takeoverNanos())
        // A server may rightly stop long after its files were damaged, and is then missing from the
        // majority.
        .filter(fault ->
            result.faults().stream()
                .noneMatch(it ->
                    it.fault().needs() == Capability.DISK_ROT
                        && it.proven()
                        && it.askedNanos() < fault.askedNanos()))
        .filter(fault ->
            result.faults().stream().noneMatch(it -> !it.equals(fault) && it.overlaps(fault)))
        .map(fault ->
            "%s left a majority intact for %s, but none of %d operations succeeded in that time."
                .formatted(
                    FaultTrustCheck.named(fault),
                    seconds(fault.inForceNanos()),
                    fault.service().operations()));
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", nanos / NANOS_PER_SECOND);
  }
}
