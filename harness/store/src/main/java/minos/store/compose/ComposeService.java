package minos.store.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.docker.ImageBuild;

/**
 * A service of a {@link ComposeFile}, with the settings needed to run it as a node.
 *
 * @param location the service's file and line, for messages
 * @param mounts its volumes and bind mounts
 * @param ignoredKeys unsupported keys that may affect behavior
 */
public record ComposeService(
    String name,
    SourceLocation location,
    Image image,
    Program program,
    List<Mount> mounts,
    Network network,
    Startup startup,
    List<String> ignoredKeys) {

  /** A line of a compose file. */
  public record SourceLocation(String file, int line) {
    @Override
    public String toString() {
      return file + ":" + line;
    }
  }

  /**
   * The image of a service.
   *
   * @param name the image's name; for an image that is built, the name given to the result
   */
  public record Image(Optional<String> name, Optional<ImageBuild> build) {}

  /** The service's overrides of its image's defaults. */
  public record Program(
      Optional<List<String>> entrypoint,
      Optional<List<String>> command,
      Map<String, String> environment,
      Optional<String> user,
      Optional<String> workingFolder) {}

  /**
   * How a service is reached.
   *
   * @param ports the ports on which it listens in its container
   * @param hostNames its own host name, followed by its aliases
   * @param address its fixed IPv4 address
   */
  public record Network(List<Integer> ports, List<String> hostNames, Optional<String> address) {}

  /**
   * When and how often a service is started.
   *
   * @param healthCheck a command that succeeds in the container once the service is ready
   * @param dependencies the services that this one waits for, each with the awaited condition
   * @param restarts whether the service is restarted if it fails
   * @param profiles the service starts only if one of these profiles is selected; empty if it
   *     always starts
   */
  public record Startup(
      List<String> healthCheck,
      Map<String, Condition> dependencies,
      boolean restarts,
      int replicas,
      List<String> profiles) {}

  /** The conditions of {@code depends_on}. */
  public enum Condition {
    STARTED,
    HEALTHY,
    FINISHED
  }

  /**
   * A file or folder that is mounted into the container.
   *
   * @param source the path on this machine; empty for a volume
   * @param volume the name of the volume; empty for an anonymous volume or a bind mount
   * @param target the path in the container
   */
  public record Mount(String source, String volume, String target, boolean readOnly) {}

  /**
   * Returns one copy of the service per container. Each copy has its own host name in addition to
   * the service's names.
   */
  public List<ComposeService> instances(int count, String project) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(number -> {
          List<String> names = new ArrayList<>(network.hostNames);
          String containerName = "%s-%s-%d".formatted(project, name, number);
          if (count > 1) {
            names.addFirst(containerName); // The first name is the host name, which must be unique.
          } else {
            names.add(containerName);
          }
          Optional<String> address = number == 1 ? network.address : Optional.empty();
          return new ComposeService(
              name,
              location,
              image,
              program,
              mounts,
              new Network(network.ports, names, address),
              startup,
              ignoredKeys);
        })
        .toList();
  }

  ComposeService withImage(Image newImage) {
    return new ComposeService(
        name, location, newImage, program, mounts, network, startup, ignoredKeys);
  }
}
