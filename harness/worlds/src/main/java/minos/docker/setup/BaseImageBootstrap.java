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
import minos.docker.Engine;
import minos.docker.ImageBuild;
import minos.docker.Images;
import minos.local.DebianMirror;
import minos.local.LocalProgram;

/**
 * Creates the base image from Debian packages if no registry can be reached. Uses the package
 * mirror of apt, and installs the tools that node images need.
 */
record BaseImageBootstrap(Path log, Consumer<String> progress) {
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
      command = command.withEnvironment("http_proxy", proxy).withEnvironment("https_proxy", proxy);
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
   * The proxy of apt: the quoted value in {@code Acquire::http::Proxy "http://proxy:3128";}; empty
   * if there is none.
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
