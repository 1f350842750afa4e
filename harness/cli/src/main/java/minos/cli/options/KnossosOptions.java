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
  private static final String CLASS_PATH_PROPERTY = "minos.knossos.cp";

  private static final String CLASS_PATH_VARIABLE = "MINOS_KNOSSOS_CP";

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

  public Knossos start() throws BadArguments {
    Knossos knossos = new Knossos(classPath(System.getenv()), heap.bytes());
    try {
      knossos.start();
      return knossos;
    } catch (KnossosMissingException e) {
      throw notInstalledError(e);
    }
  }

  /** Converts the exception to an error that also tells the user how to install Knossos. */
  public static BadArguments notInstalledError(KnossosMissingException cause) {
    return new BadArguments(cause.getMessage() + "; " + installHint());
  }

  private static String installHint() {
    return "fetch it with "
        + MinosCommandName.get()
        + " doctor --fix, or name a class path with Knossos and Clojure in --knossos-cp or "
        + CLASS_PATH_VARIABLE;
  }

  /**
   * Returns the first class path that is set: the option, the environment variable, the system
   * property, or that of the jars which {@link KnossosInstaller} has fetched.
   */
  String classPath(Map<String, String> environment) throws BadArguments {
    String chosen =
        classPath.isEmpty()
            ? environment.getOrDefault(
                CLASS_PATH_VARIABLE, System.getProperty(CLASS_PATH_PROPERTY, ""))
            : classPath;
    if (!chosen.isEmpty()) {
      return chosen;
    }
    return KnossosInstaller.inCache(environment)
        .classPath()
        .orElseThrow(() -> new BadArguments("Knossos is not installed; " + installHint()));
  }

  /** The arguments that pass these options on to a child Minos process. */
  List<String> arguments() throws BadArguments {
    return List.of(
        "--knossos-cp", classPath(System.getenv()), "--knossos-heap", (heap.bytes() / 1024) + "k");
  }
}
