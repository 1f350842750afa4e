package minos.run.trust;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.ServerExit;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.ErrorReport;

/** Makes a finding of each exit of a server, and says what came before it. */
record CrashFindings(List<FaultRecord> faults) {
  /** Has a crash that repeats once for each node. */
  List<Finding> of(List<ServerExit> exits) {
    Map<List<Object>, Finding> distinct = new LinkedHashMap<>();
    for (ServerExit exit :
        exits.stream()
            .sorted(Comparator.comparingLong(it -> it.nanos().orElse(Long.MAX_VALUE)))
            .toList()) {
      Finding finding = of(exit);
      distinct.putIfAbsent(List.of(exit.node(), finding.signature()), finding);
    }
    return List.copyOf(distinct.values());
  }

  private Finding of(ServerExit exit) {
    List<FaultRecord> earlier =
        faults.stream()
            .filter(fault -> fault.askedNanos() <= exit.nanos().orElse(Long.MAX_VALUE))
            .toList();
    String failed = earlier.isEmpty() ? "Node failed without an injected fault: " : "Node failed: ";
    String when =
        exit.nanos().isEmpty() || earlier.isEmpty()
            ? ""
            : " " + circumstances(exit.node(), exit.nanos().getAsLong(), earlier);
    ErrorReport report = ErrorReport.ofCrash(exit.cause(), exit.output(), exit.coreStack());
    return Finding.of(
            RunCheck.NODES,
            false,
            List.of(failed + exit.sentence() + (exit.sentence().endsWith(".") ? "" : ".") + when))
        .with(report.signature(), Finding.Evidence.at(exit.node(), exit.nanos(), report.text()));
  }

  private static String circumstances(String node, long nanos, List<FaultRecord> earlier) {
    Optional<FaultRecord> latest =
        earlier.reversed().stream()
            .filter(fault -> fault.proven() && fault.nodes().contains(node))
            .findFirst();
    return "That was at %s, %s."
        .formatted(
            RunTrustCheck.seconds(nanos),
            latest
                .map(fault -> relativeTo(fault, nanos))
                .orElse("before any fault had hit " + node));
  }

  private static String relativeTo(FaultRecord fault, long nanos) {
    Long healed = fault.healedNanos();
    if (healed != null && healed < nanos) {
      return RunTrustCheck.seconds(nanos - healed) + " after the end of " + fault.label();
    }
    boolean restarts =
        Set.of(Fault.Family.KILL, Fault.Family.CRASH, Fault.Family.WIPE)
            .contains(fault.fault().family());
    return (restarts ? "in the restart after " : "during ") + fault.label();
  }
}
