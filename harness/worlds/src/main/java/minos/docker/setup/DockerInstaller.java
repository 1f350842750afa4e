package minos.docker.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.docker.Engine;
import minos.docker.ImageBuild;
import minos.docker.Images;
import minos.docker.image.ImagePuller;
import minos.local.DebianMirror;
import minos.local.LocalProgram;
import minos.text.MinosCommandName;
import minos.time.Polling;
import minos.time.Time;

/**
 * Installs Docker and the base image on Debian and Ubuntu, as root. Skips steps that are done
 * already.
 */
public final class DockerInstaller {
  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(10);

  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Path PID_FILE = Path.of("/var/run/docker.pid");

  private final Time time;
  private final Consumer<String> progress;
  private final long startNanos;
  private final Path log;

  /**
   * Creates the installer and chooses its log file.
   *
   * @param progress receives one line for each step
   */
  public DockerInstaller(Time time, Consumer<String> progress) throws ClusterFailed {
    this.time = time;
    this.progress = progress;
    this.startNanos = time.nanos();
    this.log = logFile("minos-doctor.log");
  }

  /**
   * Installs any missing components.
   *
   * @throws ClusterFailed naming the first step that fails
   */
  public void run() throws ClusterFailed {
    try (Engine engine = ensureEngine()) {
      reportProgress("Docker engine " + engine.version() + " responds at " + engine.endpoint());
      ensureBaseImage(engine);
    }
  }

  private Engine ensureEngine() throws ClusterFailed {
    try {
      return Engine.connect();
    } catch (ClusterFailed e) {
      reportProgress(String.valueOf(e.getMessage()));
    }
    requireRootAndApt("Docker");
    installIfMissing(/* program= */ "dockerd", "docker.io", "iptables");
    return startDaemon(logFile("minos-dockerd.log"));
  }

  /** Starts Docker's daemon so that it outlives Minos, and waits until it responds. */
  private Engine startDaemon(Path daemonLog) throws ClusterFailed {
    Optional<Engine> running = tryConnect();
    if (running.isPresent()) {
      return running.get();
    }
    long daemonStartNanos = time.nanos();
    boolean hasSystemd = Files.isDirectory(Path.of("/run/systemd/system"));
    if (hasSystemd) {
      reportProgress("starting the docker service");
      LocalProgram.of("systemctl", "start", "docker").runWithLog(START_TIMEOUT, daemonLog);
    } else {
      removeStalePidFile();
      reportProgress("starting dockerd, log file " + daemonLog);
      // Use a new session, so that dockerd survives Ctrl-C and Minos's exit.
      LocalProgram.of("setsid", "--fork", "dockerd").runWithLog(START_TIMEOUT, daemonLog);
    }
    Optional<Engine> engine =
        Polling.lastResult(START_TIMEOUT, DockerInstaller::tryConnect, Optional::isPresent);
    long seconds = (time.nanos() - daemonStartNanos) / 1_000_000_000;
    return engine.orElseThrow(() ->
        new ClusterFailed(
            "dockerd does not respond after %d s, see %s".formatted(seconds, daemonLog)));
  }

  private static Optional<Engine> tryConnect() {
    try {
      return Optional.of(Engine.connect());
    } catch (ClusterFailed e) {
      return Optional.empty();
    }
  }

  /** Removes the pid file of a crashed daemon, which would prevent a new start. */
  private void removeStalePidFile() throws ClusterFailed {
    try {
      if (!Files.exists(PID_FILE)) {
        return;
      }
      String pidString = Files.readString(PID_FILE).strip();
      if (pidString.matches("\\d{1,9}") && isDockerd(Long.parseLong(pidString))) {
        reportProgress("dockerd is already running as process " + pidString);
        return;
      }
      Files.delete(PID_FILE);
      reportProgress("removed " + PID_FILE + ", because no dockerd has process id " + pidString);
    } catch (IOException e) {
      throw new ClusterFailed("cannot read or remove " + PID_FILE + ": " + e.getMessage(), e);
    }
  }

  private static boolean isDockerd(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().command())
        .filter(command -> command.endsWith("dockerd"))
        .isPresent();
  }

  private void ensureBaseImage(Engine engine) throws ClusterFailed {
    if (Images.id(engine, Images.BASE).isPresent()) {
      reportProgress("base image " + Images.BASE + " is available");
    } else if (!tryPull(engine)) {
      requireRootAndApt("the base image");
      installIfMissing(/* program= */ "debootstrap", /* packages...= */ "debootstrap");
      new BaseImageBootstrap(log, this::reportProgress).createImage(engine);
    }
  }

  private static void requireRootAndApt(String component) throws ClusterFailed {
    boolean hasApt = LocalProgram.find("apt-get").isPresent();
    boolean isRoot = "root".equals(System.getProperty("user.name"));
    if (!hasApt || !isRoot) {
      throw new ClusterFailed(
          "cannot install %s: %s. Do it manually: install Docker, start it, docker pull %s"
              .formatted(
                  component,
                  hasApt
                      ? "needs root (sudo " + MinosCommandName.get() + " doctor --fix)"
                      : "apt-get is missing",
                  Images.BASE));
    }
  }

  private void installIfMissing(String program, String... packages) throws ClusterFailed {
    if (LocalProgram.find(program).isPresent()) {
      reportProgress(program + " is installed");
      return;
    }
    reportProgress("installing " + String.join(" ", packages));
    LocalProgram apt =
        LocalProgram.of("apt-get").withEnvironment("DEBIAN_FRONTEND", "noninteractive");
    LocalProgram install =
        apt.withArguments("install", "-y", "--no-install-recommends").withArguments(packages);
    if (install.runWithLog(INSTALL_TIMEOUT, log).succeeded()) {
      return;
    }
    reportProgress("updating the package lists first");
    // Some package sources may be unreachable; the second install shows whether that matters.
    apt.withArguments("update").runWithLog(INSTALL_TIMEOUT, log);
    if (!install.runWithLog(INSTALL_TIMEOUT, log).succeeded()) {
      throw new ClusterFailed(
          "apt-get install " + String.join(" ", packages) + " failed, see " + log);
    }
  }

  private boolean tryPull(Engine engine) {
    reportProgress("pulling " + Images.BASE);
    try {
      ImagePuller.pullIfMissing(engine, Images.BASE, StartProgress.NONE);
      reportProgress("pulled");
      return true;
    } catch (ClusterFailed e) {
      reportProgress(String.valueOf(e.getMessage()));
      return false;
    }
  }

  private void reportProgress(String line) {
    double seconds = (time.nanos() - startNanos) / 1e9;
    progress.accept("%6.1f s  %s".formatted(seconds, line));
  }

  /** A file in /var/log if possible, otherwise in the folder for temporary files. */
  private static Path logFile(String name) throws ClusterFailed {
    Path folder = Path.of("/var/log");
    if (!Files.isWritable(folder)) {
      folder = Path.of(System.getProperty("java.io.tmpdir"));
    }
    if (!Files.isWritable(folder)) {
      throw new ClusterFailed("cannot write a log file to " + folder);
    }
    return folder.resolve(name);
  }

  /**
   * Creates the base image from Debian packages if no registry can be reached. Uses the package
   * mirror of apt, and installs the tools that node images need.
   */
  private record BaseImageBootstrap(Path log, Consumer<String> progress) {
    private static final String DEBIAN_RELEASE = "bookworm";
    private static final String PACKAGES = "iproute2,iptables,libfaketime,procps";
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(15);

    void createImage(Engine engine) throws ClusterFailed {
      Path folder;
      try {
        folder = Files.createTempDirectory("minos-bootstrap-");
      } catch (IOException e) {
        throw new ClusterFailed(
            "cannot create a temporary folder for debootstrap: " + e.getMessage(), e);
      }
      Path root = folder.resolve("root");
      try {
        runDebootstrap(root);
        build(engine, folder, root);
      } finally {
        // An interrupted debootstrap leaves these mounted.
        LocalProgram.of("umount", root + "/proc", root + "/sys").runWithLog(COMMAND_TIMEOUT, log);
        LocalProgram.of("rm", "-rf", "--one-file-system", folder.toString())
            .runWithLog(COMMAND_TIMEOUT, log);
      }
    }

    private void runDebootstrap(Path root) throws ClusterFailed {
      List<String> argv =
          new ArrayList<>(List.of("debootstrap", "--variant=minbase", "--include=" + PACKAGES));
      argv.addAll(List.of(DEBIAN_RELEASE, root.toString()));
      // Non-Debian hosts may have no mirror; debootstrap then uses its default.
      mirror().ifPresent(argv::add);
      progress.accept(String.join(" ", argv) + ", log file " + log);
      LocalProgram command = LocalProgram.of(argv);
      String proxy = aptProxy();
      if (!proxy.isEmpty()) {
        command =
            command.withEnvironment("http_proxy", proxy).withEnvironment("https_proxy", proxy);
      }
      if (!command.runWithLog(COMMAND_TIMEOUT, log).succeeded()) {
        throw new ClusterFailed("debootstrap failed, see " + log);
      }
    }

    private static Optional<String> mirror() {
      return DebianMirror.find(
              apt("--print-uris", "update"),
              apt("indextargets", "--format", DebianMirror.ORIGIN_FORMAT))
          // debootstrap supports only these schemes.
          .filter(uri -> uri.matches("(https?|file|ftp):.*"));
    }

    private static List<String> apt(String... arguments) {
      return LocalProgram.of("apt-get", "-o", "Debug::NoLocking=true")
          .withArguments(arguments)
          .run(COMMAND_TIMEOUT)
          .output()
          .lines()
          .toList();
    }

    /**
     * The proxy of apt: the quoted value in {@code Acquire::http::Proxy "http://proxy:3128";};
     * empty if there is none.
     */
    private static String aptProxy() {
      return LocalProgram.of("apt-config", "dump", "Acquire::http::Proxy")
          .run(Duration.ofSeconds(10))
          .output()
          .replaceAll("(?s)^[^\"]*\"?([^\"]*).*$", "$1")
          .strip();
    }

    private void build(Engine engine, Path folder, Path root) throws ClusterFailed {
      progress.accept("building " + Images.BASE);
      Path context = folder.resolve("context");
      LocalProgram tar =
          LocalProgram.of("tar", "-C", root.toString(), "-c")
              .withArguments("-f", context.resolve("root.tar").toString())
              .withArguments("--exclude=./var/cache/apt/*", "--exclude=./var/lib/apt/lists/*")
              .withArguments("--exclude=./proc/*", "--exclude=./sys/*", ".");
      try {
        Files.createDirectory(context);
        Files.writeString(
            context.resolve("Dockerfile"), "FROM scratch\nADD root.tar /\nCMD [\"bash\"]\n");
      } catch (IOException e) {
        throw new ClusterFailed("cannot write " + context + ": " + e.getMessage(), e);
      }
      if (!tar.runWithLog(COMMAND_TIMEOUT, log).succeeded()) {
        throw new ClusterFailed("tar failed, see " + log);
      }
      String id = Images.build(engine, Images.BASE, new ImageBuild(context), /* log= */ line -> {});
      progress.accept("created base image " + Images.shortId(id));
    }
  }
}
