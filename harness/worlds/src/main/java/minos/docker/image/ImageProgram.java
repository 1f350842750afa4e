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
import minos.docker.engine.DockerLabels;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The program that a container of an image starts, read from the image without running it.
 *
 * @param engine the engine that has the image
 * @param container a container created from the image, and never started
 * @param path the folders in the image's PATH
 */
public record ImageProgram(Engine engine, String container, List<String> path) {
  private static final Map<String, Optional<String>> OBSTACLE_CACHE = new ConcurrentHashMap<>();
  private static final int LINKS_MAX = 8;
  private static final int BYTES_MAX = 1 << 29;

  /** The beginning of the data that the Go compiler writes into each program. */
  private static final String GO_BUILD_MARKER = "\u00ff Go buildinf:";

  private static final String ELF_MAGIC = "\u007fELF";

  /**
   * Why libfaketime cannot change the clocks of a server, in one line; empty if it probably can, or
   * if the engine does not have the image yet.
   *
   * @param command the server's command, used if its image has none
   */
  public static Optional<String> clockObstacle(String image, List<String> command) {
    try (Engine engine = Engine.connect()) {
      Optional<String> id = Images.id(engine, image);
      if (id.isEmpty()) {
        return Optional.empty();
      }
      ImageDefaults defaults = ImageDefaults.of(engine, image);
      List<String> words = defaults.startsServer() ? defaults.command() : command;
      List<String> first = words.stream().limit(2).toList();
      return OBSTACLE_CACHE.computeIfAbsent(
          id.get() + " " + first,
          unused ->
              serverExecutable(first, name -> read(engine, image, name))
                  .flatMap(ImageProgram::obstacle));
    } catch (ClusterFailed | DockerException e) {
      return Optional.empty(); // the start of the cluster reports it
    }
  }

  /**
   * Returns the content of the server's executable. A script may end by starting its argument, as
   * in {@code docker-entrypoint.sh mongod}.
   */
  static Optional<String> serverExecutable(
      List<String> command, Function<String, Optional<String>> fileReader) {
    Optional<String> first = command.stream().findFirst().flatMap(fileReader);
    return first
        .filter(file -> file.startsWith(ELF_MAGIC) || command.size() == 1)
        .or(() -> first.flatMap(script -> fileReader.apply(command.get(1))));
  }

  /** Finds out from the program file whether libfaketime can change its clock. */
  static Optional<String> obstacle(String program) {
    if (!program.startsWith(ELF_MAGIC)) {
      return Optional.empty(); // a script
    }
    if (program.contains(GO_BUILD_MARKER)) {
      return Optional.of(
          "its server is written in Go, which reads the clock of the kernel directly");
    }
    if (program.contains("/ld-musl-")) {
      return Optional.of(
          "its server uses the C library musl, with which libfaketime does not work");
    }
    if (program.contains("tcmalloc_internal") || program.contains("tcmalloc/internal/")) {
      // TCMalloc's first allocation calls poll, in which libfaketime allocates.
      return Optional.of("its server has TCMalloc, which libfaketime deadlocks");
    }
    return program.contains("/ld-linux")
        ? Optional.empty()
        : Optional.of("its server is linked statically, so libfaketime cannot be loaded");
  }

  private static Optional<String> read(Engine engine, String image, String name) {
    String container =
        engine
            .client()
            .createContainerCmd(image)
            .withLabels(DockerLabels.of("probe"))
            .withEntrypoint(name)
            .exec()
            .getId();
    try {
      ContainerConfig config = engine.client().inspectImageCmd(image).exec().getConfig();
      ImageProgram program = new ImageProgram(engine, container, path(config));
      return name.startsWith("/")
          ? program.readFile(name)
          : program.path().stream()
              .flatMap(folder -> program.readFile(folder + "/" + name).stream())
              .findFirst();
    } finally {
      engine.client().removeContainerCmd(container).withRemoveVolumes(true).exec();
    }
  }

  private static List<String> path(@Nullable ContainerConfig config) {
    String[] environment = config == null ? null : config.getEnv();
    return Arrays.stream(environment == null ? new String[0] : environment)
        .filter(variable -> variable.startsWith("PATH="))
        .flatMap(variable -> Arrays.stream(variable.substring("PATH=".length()).split(":", -1)))
        .toList();
  }

  /** The bytes of a file as characters; follows links. */
  private Optional<String> readFile(String name) {
    String currentPath = name;
    for (int link = 0; link < LINKS_MAX; link++) {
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
