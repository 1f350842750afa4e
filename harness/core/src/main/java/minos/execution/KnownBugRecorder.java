package minos.execution;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.Counterexamples;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;
import minos.fault.FaultRecord;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.RunInfo;

/** Recognizes known bugs of the tested store in what a run found. */
final class KnownBugRecorder {
  private KnownBugRecorder() {}

  /**
   * Adds the bug that explains the verdict to {@code run.json}, unless the run is valid or found
   * something new.
   */
  static RunInfo record(
      RunFolder folder, LoadPhase.Result ended, Verdict verdict, RunRequest request)
      throws FileAccessException {
    if (verdict.validity() == Validity.VALID) {
      return ended.info();
    }
    ObservedViolation violation =
        new ObservedViolation(
            request.test().clients().workload(),
            Counterexamples.in(verdict)
                .map(found -> found.certificate().rule())
                .collect(Collectors.toSet()),
            verdict.reasons(),
            injected(ended.faults()));
    Optional<KnownBug> known = request.system().explain(violation);
    if (known.isEmpty()) {
      return ended.info();
    }
    RunInfo info = ended.info().withKnownBug(known.get());
    info.writeTo(folder);
    return info;
  }

  private static Set<String> injected(List<FaultRecord> faults) {
    return faults.stream()
        .filter(FaultRecord::proven)
        .map(record -> record.fault().label())
        .collect(Collectors.toSet());
  }
}
