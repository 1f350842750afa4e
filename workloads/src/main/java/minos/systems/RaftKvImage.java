package minos.systems;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.docker.Engine;
import minos.docker.Images;
import minos.docker.image.ImagePuller;
import minos.docker.image.OneShotContainer;
import minos.log.MinosLog;
import minos.systems.image.HostJavaRuntime;
import minos.systems.image.ImageBuildContext;
import minos.systems.image.ImageJavaRuntime;

/**
 * Builds the reference store's container image.
 *
 * <p>Copies this process's Java runtime if it works in a container. Otherwise takes the runtime
 * from a public image.
 */
record RaftKvImage(Engine engine, StartProgress progress) {
  static final String NAME = "minos-node";

  /**
   * The public image that supplies a Java runtime. It exists for x64 and arm64. Not pulled if the
   * engine has it already.
   */
  private static final String JDK_IMAGE = "eclipse-temurin:25-jdk";

  private static final MinosLog LOG = MinosLog.of(RaftKvImage.class);

  /** Returns the id of the image; builds the image first if it is missing or outdated. */
  String ensureBuilt() throws ClusterFailed {
    try {
      String fingerprint = ImageBuildContext.fingerprint();
      Optional<String> upToDateId = Images.current(engine, NAME, fingerprint);
      return upToDateId.isPresent() ? upToDateId.get() : build(fingerprint);
    } catch (IOException e) {
      throw new ClusterFailed("image " + NAME + ": " + e.getMessage(), e);
    }
  }

  private String build(String fingerprint) throws ClusterFailed {
    ImagePuller.pullIfMissing(engine, Images.BASE, progress);
    HostJavaRuntime hostRuntime;
    try {
      hostRuntime = HostJavaRuntime.forBaseImage(inspectBaseImage());
    } catch (IOException e) {
      return buildWithPublicJdk(fingerprint, String.valueOf(e.getMessage()));
    }
    try {
      return buildWith(fingerprint, hostRuntime);
    } catch (ClusterFailed e) {
      // Fall back only if the build copied this machine's glibc, which may have made it fail.
      if (!hostRuntime.copiesLibraries()) {
        throw e;
      }
      return buildWithPublicJdk(fingerprint, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Builds the image with the Java runtime of a public image.
   *
   * @param why the reason why the runtime of this process cannot be used
   */
  private String buildWithPublicJdk(String fingerprint, String why) throws ClusterFailed {
    LOG.info("using the Java runtime of {}: {}", JDK_IMAGE, why);
    try {
      ImagePuller.pullIfMissing(engine, JDK_IMAGE, progress);
    } catch (ClusterFailed e) {
      throw new ClusterFailed(
          "no Java runtime for the nodes: %s; %s".formatted(why, e.getMessage()), e);
    }
    return buildWith(fingerprint, new ImageJavaRuntime.FromImage(JDK_IMAGE));
  }

  private String buildWith(String fingerprint, ImageJavaRuntime runtime) throws ClusterFailed {
    LOG.info("Java runtime of the nodes: {}", runtime.name());
    Consumer<String> log = Images.steps(NAME, progress, LOG::info);
    return Images.ensure(
        engine, NAME, fingerprint, folder -> ImageBuildContext.write(folder, runtime), log);
  }

  private HostJavaRuntime.BaseImage inspectBaseImage() throws ClusterFailed {
    String probeOutput =
        OneShotContainer.run(engine, Images.BASE, HostJavaRuntime.BaseImage.PROBE_SCRIPT);
    return HostJavaRuntime.BaseImage.parse(probeOutput)
        .orElseThrow(() ->
            new ClusterFailed(
                "unexpected output of a container of %s: %s".formatted(Images.BASE, probeOutput)));
  }
}
