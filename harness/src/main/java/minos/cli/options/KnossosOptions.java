package minos.cli.options;

import java.util.List;
import java.util.Map;
import minos.check.knossos.Knossos;
import minos.check.knossos.KnossosInstaller;
import minos.check.knossos.KnossosMissingException;
import minos.cli.BadArguments;
import minos.run.MemorySize;
import minos.text.MinosCommandName;
import picocli.CommandLine.Option;

/** Options that locate Knossos, which is not part of Minos. */
public final class KnossosOptions {
  /** System property that the launcher sets if the build included Knossos. */
  private static final String BUILT = "minos.knossos.cp";

  private static final String VARIABLE = "MINOS_KNOSSOS_CP";

  @Option(
      names = "--knossos-cp",
      paramLabel = "PATH",
      description =
          "Class path with Knossos and Clojure (default: MINOS_KNOSSOS_CP, else what minos doctor"
              + " --fix fetched).")
  private String classPath = "";

  @Option(
      names = "--knossos-heap",
      paramLabel = "2g",
      defaultValue = "2g",
      description = "Heap size of the JVM that runs Knossos (default: ${DEFAULT-VALUE}).")
  private MemorySize heap = new MemorySize(2L << 30);

  /** Starts Knossos. */
  public Knossos start() throws BadArguments {
    Knossos knossos = new Knossos(classPath(System.getenv()), heap.bytes());
    try {
      knossos.start();
      return knossos;
    } catch (KnossosMissingException e) {
      throw missing(e);
    }
  }

  /** Converts the exception to an error that also tells the user how to install Knossos. */
  public static BadArguments missing(KnossosMissingException why) {
    return new BadArguments(why.getMessage() + "; " + advice());
  }

  private static String advice() {
    return "fetch it with "
        + MinosCommandName.get()
        + " doctor --fix, or name a class path with Knossos and Clojure in --knossos-cp or "
        + VARIABLE;
  }

  /**
   * The class path that the user chose, otherwise that of the build, otherwise that of the {@link
   * KnossosInstaller}.
   */
  String classPath(Map<String, String> environment) throws BadArguments {
    String chosen =
        classPath.isEmpty()
            ? environment.getOrDefault(VARIABLE, System.getProperty(BUILT, ""))
            : classPath;
    if (!chosen.isEmpty()) {
      return chosen;
    }
    return KnossosInstaller.inCache(environment)
        .classPath()
        .orElseThrow(() -> new BadArguments("Knossos is not installed; " + advice()));
  }

  /** The options that give another process of Minos the same Knossos. */
  List<String> arguments() throws BadArguments {
    return List.of(
        "--knossos-cp", classPath(System.getenv()), "--knossos-heap", (heap.bytes() >> 10) + "k");
  }
}
