package minos.docker.image;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.ContainerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.docker.Images;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads an image's server executable without running the image, to tell whether libfaketime can
 * change its clocks.
 *
 * @param engine the engine that has the image
 * @param container a container created from the image, and never started
 * @param searchPath the folders in the image's PATH
 */
public record ImageProgram(Engine engine, String container, List<String> searchPath) {
  private static final Map<String, Optional<String>> REASON_CACHE = new ConcurrentHashMap<>();
  private static final int SYMLINKS_MAX = 8;
  private static final int BYTES_MAX = 1 << 29;

  /** The magic bytes of the build info in every Go binary. */
  private static final String GO_BUILD_MARKER = "\u00ff Go buildinf:";

  private static final String ELF_MAGIC = "\u007fELF";

  /**
   * Why libfaketime cannot change the clocks of a server, in one line; empty if it probably can, or
   * if the engine does not have the image yet.
   *
   * @param command the server's command, used if its image has none
   */
  public static Optional<String> whyNoClockFaults(String image, List<String> command) {
    try (Engine engine = Engine.connect()) {
      Optional<String> id = Images.id(engine, image);
      if (id.isEmpty()) {
        return Optional.empty();
      }
      ImageDefaults defaults = ImageDefaults.of(engine, image);
      List<String> argv = defaults.startsServer() ? defaults.command() : command;
      // The server is the first word, or the second if the first is a wrapper script.
      List<String> argvPrefix = argv.stream().limit(2).toList();
      String cacheKey = id.get() + " " + argvPrefix;
      return REASON_CACHE.computeIfAbsent(
          cacheKey,
          unused ->
              serverExecutable(argvPrefix, name -> readProgram(engine, image, name))
                  .flatMap(ImageProgram::whyNoFaketime));
    } catch (ClusterFailed | DockerException e) {
      return Optional.empty(); // starting the cluster reports the error
    }
  }

  /**
   * Returns the content of the server's executable. A wrapper script may exec its argument, as in
   * {@code docker-entrypoint.sh mongod}.
   */
  static Optional<String> serverExecutable(
      List<String> command, Function<String, Optional<String>> fileReader) {
    Optional<String> firstFile = command.stream().findFirst().flatMap(fileReader);
    boolean isWrapperScript =
        firstFile.isPresent() && !firstFile.get().startsWith(ELF_MAGIC) && command.size() > 1;
    return isWrapperScript ? fileReader.apply(command.get(1)) : firstFile;
  }

  /** Why libfaketime cannot work with this executable; empty if its content shows no problem. */
  static Optional<String> whyNoFaketime(String content) {
    if (!content.startsWith(ELF_MAGIC)) {
      return Optional.empty(); // a script
    }
    if (content.contains(GO_BUILD_MARKER)) {
      return Optional.of(
          "its server is written in Go, which reads the clock of the kernel directly");
    }
    if (content.contains("/ld-musl-")) {
      return Optional.of(
          "its server uses the C library musl, with which libfaketime does not work");
    }
    if (content.contains("tcmalloc_internal") || content.contains("tcmalloc/internal/")) {
      // TCMalloc's first allocation calls poll, and libfaketime's poll allocates again.
      return Optional.of("its server has TCMalloc, which libfaketime deadlocks");
    }
    boolean isDynamicallyLinked = content.contains("/ld-linux");
    return isDynamicallyLinked
        ? Optional.empty()
        : Optional.of("its server is linked statically, so libfaketime cannot be loaded");
  }

  private static Optional<String> readProgram(Engine engine, String image, String name) {
    String container = OneShotContainer.command(engine, image, name).exec().getId();
    try {
      ContainerConfig config = engine.client().inspectImageCmd(image).exec().getConfig();
      ImageProgram program = new ImageProgram(engine, container, searchPath(config));
      return name.startsWith("/")
          ? program.readFile(name)
          : program.searchPath().stream()
              .flatMap(folder -> program.readFile(folder + "/" + name).stream())
              .findFirst();
    } finally {
      engine.client().removeContainerCmd(container).withRemoveVolumes(true).exec();
    }
  }

  private static List<String> searchPath(@Nullable ContainerConfig config) {
    String[] environment = config == null ? null : config.getEnv();
    return Arrays.stream(environment == null ? new String[0] : environment)
        .filter(variable -> variable.startsWith("PATH="))
        .flatMap(variable -> Arrays.stream(variable.substring("PATH=".length()).split(":", -1)))
        .toList();
  }

  /** Reads a file as Latin-1, so that each byte is one character; follows symlinks. */
  private Optional<String> readFile(String name) {
    String currentPath = name;
    for (int linksFollowed = 0; linksFollowed < SYMLINKS_MAX; linksFollowed++) {
      try (InputStream stream =
              engine.client().copyArchiveFromContainerCmd(container, currentPath).exec();
          TarArchiveInputStream tar = new TarArchiveInputStream(stream)) {
        TarArchiveEntry entry = tar.getNextEntry();
        if (entry == null || entry.isDirectory()) {
          return Optional.empty();
        }
        if (!entry.isSymbolicLink()) {
          return Optional.of(new String(tar.readNBytes(BYTES_MAX), StandardCharsets.ISO_8859_1));
        }
        currentPath =
            Path.of(currentPath).resolveSibling(entry.getLinkName()).normalize().toString();
      } catch (DockerException | IOException e) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }
}
