package minos.docker.image;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.HostConfig;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.Consumer;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.docker.Images;
import minos.host.clock.ServerClocks;
import minos.text.BundledText;

/**
 * The sidecar image. It contains the fault injection tools, and a tools folder that can be mounted
 * into any container.
 */
public final class ToolsImage {
  public static final String NAME = "minos-tools";

  /**
   * Installs the tools only if the base image lacks them, since installing needs a package mirror.
   * {@code launch.sh} explains the copy {@code libfaketime.so.jumps}.
   */
  private static final String DOCKERFILE =
      """
      FROM %1$s
      RUN command -v ip && command -v iptables && command -v ps && command -v perl \\
            && ls /usr/lib/*/faketime/libfaketimeMT.so.1 \\
          || { apt-get update \\
            && apt-get install -y --no-install-recommends iproute2 iptables libfaketime perl procps \\
            && rm -rf /var/lib/apt/lists/*; }
      RUN mkdir -p %2$s/lib \\
          && cp -L /bin/dash %2$s/sh \\
          && cp -L /lib*/ld-linux-*.so.? %2$s/ld.so \\
          && cp -L /usr/bin/perl %2$s/perl \\
          && cp -L /lib/*/libc.so.6 /lib/*/libm.so.6 /lib/*/libcrypt.so.1 %2$s/lib \\
          && cp -L /usr/lib/*/faketime/libfaketimeMT.so.1 %2$s/libfaketime.so \\
          && LC_ALL=C sed s/clock_nanosleep/Clock_nanosleep/g %2$s/libfaketime.so > %2$s/libfaketime.so.jumps \\
          && echo +0 > %2$s/clock \\
          && chmod 1777 %2$s
      COPY %3$s %4$s %2$s/
      """
          .formatted(
              Images.BASE,
              ServerClocks.TOOLS_FOLDER,
              ServerClocks.LAUNCHER,
              ServerClocks.PRINT_CLOCKS_SCRIPT);

  private ToolsImage() {}

  /**
   * Builds the image, unless the engine has it.
   *
   * @param log receives what the engine prints
   */
  public static void buildIfNeeded(Engine engine, Consumer<String> log) throws ClusterFailed {
    String launcher = BundledText.read(ServerClocks.class, ServerClocks.LAUNCHER);
    String clocksScript = BundledText.read(ServerClocks.class, ServerClocks.PRINT_CLOCKS_SCRIPT);
    String sourceFingerprint =
        DOCKERFILE + Integer.toHexString((launcher + clocksScript).hashCode());
    Images.ensure(
        engine,
        NAME,
        sourceFingerprint,
        folder -> {
          Files.writeString(folder.resolve("Dockerfile"), DOCKERFILE);
          Files.writeString(folder.resolve(ServerClocks.LAUNCHER), launcher);
          Files.writeString(folder.resolve(ServerClocks.PRINT_CLOCKS_SCRIPT), clocksScript);
        },
        log);
  }

  /** The command that creates an idle container, in which Minos later runs its tools. */
  public static CreateContainerCmd idleContainerCommand(
      Engine engine, Map<String, String> labels, HostConfig hostConfig) {
    return engine
        .client()
        .createContainerCmd(NAME)
        .withLabels(labels)
        .withEntrypoint("sleep", "infinity")
        .withHostConfig(hostConfig);
  }
}
