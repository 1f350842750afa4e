package minos.cli;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import minos.check.knossos.KnossosInstaller;
import minos.check.knossos.KnossosMissingException;
import minos.cli.options.HostsOption;
import minos.cli.options.ResultsOption;
import minos.cli.options.RunOptionsMixin;
import minos.cluster.ClusterFailed;
import minos.docker.ContainerCluster;
import minos.docker.setup.DockerInstaller;
import minos.docker.setup.Doctor;
import minos.docker.setup.DoctorFinding;
import minos.results.FileAccessException;
import minos.results.KilledRuns;
import minos.run.RunOptions;
import minos.text.MinosCommandName;
import minos.text.TextTable;
import minos.time.RealTime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code minos doctor}: shows what this machine can run, and installs what is missing. */
@Command(
    name = "doctor",
    header = "Show what this machine can run; --fix installs the rest.",
    description = "",
    mixinStandardHelpOptions = true,
    exitCodeList = {
      "0:containers, or the machines of --hosts, can be used",
      "2:they cannot be used",
      "255:--fix failed"
    })
final class DoctorCommand implements Callable<Integer> {
  /** The column widths of status, subject and detail. */
  private static final TextTable TABLE = new TextTable(7, 23, 0);

  private final Console console;

  @Option(
      names = "--fix",
      description =
          "First install a Docker engine and a base image (Debian and derivatives, as root), and"
              + " fetch Knossos (with Maven). With --hosts, mark the machines for tests, after"
              + " asking.")
  private boolean fix;

  @Option(
      names = "--only",
      paramLabel = "containers|knossos",
      description = "What --fix installs (default: both).")
  private @Nullable Component onlyComponent;

  @Option(
      names = "--knossos-repository",
      paramLabel = "URL",
      defaultValue = KnossosInstaller.CLOJARS,
      description = "Maven repository with Knossos, such as a mirror (default: ${DEFAULT-VALUE}).")
  private String repository = KnossosInstaller.CLOJARS;

  @Mixin private RunOptionsMixin hosts = new RunOptionsMixin(RunOptions.HOSTS);

  @Mixin private ResultsOption results = new ResultsOption();

  DoctorCommand(Console console) {
    this.console = console;
  }

  /** What {@code --fix} can install. */
  enum Component {
    CONTAINERS,
    KNOSSOS
  }

  @Override
  public Integer call() throws BadArguments, IOException {
    if (hosts.values().has(RunOptions.HOSTS)) {
      boolean areHostsUsable =
          new HostsCheck(console, TABLE).run(HostsOption.validated(hosts.values()), fix);
      return areHostsUsable ? ExitCode.VALID : ExitCode.UNKNOWN;
    }

    if (fix) {
      boolean isInstalled = installComponents();
      if (!isInstalled) {
        return ExitCode.FAILED;
      }
    }
    boolean areContainersUsable = new Doctor(this::print, this::cleanUpKilledRuns).checkAll();
    print(knossosFinding());
    console.say(
        areContainersUsable
            ? "Containers are available: "
                + MinosCommandName.get()
                + " run starts its nodes in them."
            : "Containers are not available: "
                + MinosCommandName.get()
                + " run uses the simulation.");

    return areContainersUsable ? ExitCode.VALID : ExitCode.UNKNOWN;
  }

  /**
   * Returns false on a failure. A failure to fetch Knossos counts only with {@code --only knossos}.
   */
  private boolean installComponents() {
    if (onlyComponent == Component.KNOSSOS) {
      return ensureKnossos();
    }
    boolean installsBoth = onlyComponent == null;
    if (installsBoth) {
      boolean unused = ensureKnossos();
    }
    return installDocker();
  }

  /**
   * Fetches Knossos if it is missing, and returns whether it is available. Minos works without
   * Knossos, so a failure is only printed.
   */
  private boolean ensureKnossos() {
    KnossosInstaller installer = KnossosInstaller.inCache(System.getenv());
    if (installer.classPath().isPresent()) {
      return true;
    }
    console.say("fetching Knossos from " + repository);

    try {
      installer.fetch(repository);
      return true;
    } catch (KnossosMissingException e) {
      console.say(e.getMessage() + "; only --checker knossos and both need it");

      return false;
    }
  }

  private static DoctorFinding knossosFinding() {
    String subject = "Knossos";
    return KnossosInstaller.inCache(System.getenv())
        .classPath()
        .map(path -> new DoctorFinding(DoctorFinding.Status.OK, subject, path, /* remedy= */ ""))
        .orElseGet(() ->
            new DoctorFinding(
                DoctorFinding.Status.MISSING,
                subject,
                "not fetched",
                "only needed for --checker knossos and both; "
                    + MinosCommandName.get()
                    + " doctor --fix --only knossos"));
  }

  private List<String> cleanUpKilledRuns() throws ClusterFailed {
    try {
      return KilledRuns.find(results.folder()).cleanUp(ContainerCluster::removeLeftovers);
    } catch (FileAccessException e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
  }

  private boolean installDocker() {
    try {
      new DockerInstaller(new RealTime(), console::say).run();
      return true;
    } catch (ClusterFailed e) {
      console.complain(String.valueOf(e.getMessage()));
      return false;
    }
  }

  private void print(DoctorFinding finding) {
    String remedy = finding.remedy().isEmpty() ? "" : "  -> " + finding.remedy();
    console.say(
        TABLE.formatRow(finding.status().label(), finding.subject(), finding.detail() + remedy));
  }
}
