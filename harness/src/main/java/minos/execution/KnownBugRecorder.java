package minos.execution;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
            anomalies(verdict).collect(Collectors.toSet()),
            verdict.reasons(),
            injected(ended.faults()));
    Optional<KnownBug> known = request.system().explain(violation);
    if (known.isEmpty()) {
      return ended.info();
    }
    RunInfo info = ended.info().withKnownBug(known.get());
    folder.write("run.json", info.toJson(folder.path().toString()));
    return info;
  }

  private static Stream<String> anomalies(Verdict verdict) {
    return Stream.concat(
        verdict.counterexample().map(found -> found.certificate().rule()).stream(),
        verdict.parts().stream().flatMap(KnownBugRecorder::anomalies));
  }

  private static Set<String> injected(List<FaultRecord> faults) {
    return faults.stream()
        .filter(FaultRecord::proven)
        .map(record -> record.fault().label())
        .collect(Collectors.toSet());
  }
}
