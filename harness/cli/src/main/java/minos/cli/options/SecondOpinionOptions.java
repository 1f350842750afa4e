package minos.cli.options;

import java.util.List;
import java.util.stream.Stream;
import minos.check.knossos.Knossos;
import minos.check.linear.Linearizability;
import minos.cli.BadArguments;
import minos.run.Workload;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for double-checking a run's history with Knossos. */
public final class SecondOpinionOptions {
  private static final String CHECKER_OPTION = "--checker";

  /** Any values work: they do not affect the type of a workload's checker. */
  private static final Workload.Options DUMMY_OPTIONS =
      new Workload.Options(/* keys= */ 1, /* concurrency= */ 1, /* seed= */ 1);

  @Option(
      names = CHECKER_OPTION,
      paramLabel = "auto|both",
      description =
          "Checker to use: auto for Minos alone, or both for Minos and Knossos; a history is then"
              + " valid only if they agree. Knossos applies only to workloads that are checked for"
              + " linearizability (default: auto).")
  private Algorithm algorithm = Algorithm.AUTO;

  @Mixin private KnossosOptions knossos = new KnossosOptions();

  /** The values of {@code --checker}. */
  enum Algorithm {
    AUTO,
    BOTH
  }

  boolean isRequested() {
    return algorithm == Algorithm.BOTH;
  }

  /** Whether Knossos can check a workload: it checks linearizability only. */
  public static boolean appliesTo(Workload workload) {
    return workload.checker(DUMMY_OPTIONS) instanceof Linearizability;
  }

  /** Rejects workloads that Knossos cannot check. */
  public void validate(Workload workload) throws BadArguments {
    BadArguments.unless(
        !isRequested() || appliesTo(workload),
        "--checker both: Knossos checks linearizability only, but workload %s is checked for something else; drop --checker"
            .formatted(workload.name()));
  }

  /**
   * Starts Knossos.
   *
   * @return null if Knossos was not requested
   * @throws BadArguments with an installation hint, if Knossos is missing
   */
  public @Nullable Knossos startKnossos() throws BadArguments {
    return isRequested() ? knossos.start() : null;
  }

  /**
   * These options as arguments for a child process; empty if Knossos will not check the workload.
   */
  public List<String> argumentsFor(Workload workload) throws BadArguments {
    if (!isRequested() || !appliesTo(workload)) {
      return List.of();
    }
    return Stream.concat(Stream.of(CHECKER_OPTION, "both"), knossos.arguments().stream()).toList();
  }
}
