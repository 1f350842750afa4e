package minos.cli.suite;

import java.util.List;
import java.util.Optional;
import minos.check.knossos.Knossos;
import minos.cli.options.SecondOpinionOptions;
import minos.run.Workload;

/**
 * How the cases of a suite are checked with Knossos, too.
 *
 * @param knossos shared by the cases that run in this process; empty if only Minos checks
 * @param arguments for cases that run in a process of their own; empty if only Minos checks
 */
record CaseSecondOpinion(Optional<Knossos> knossos, List<String> arguments) {

  /** The arguments for a case with this workload, if Knossos can check it. */
  List<String> argumentsFor(Workload workload) {
    return SecondOpinionOptions.appliesTo(workload) ? arguments : List.of();
  }
}
