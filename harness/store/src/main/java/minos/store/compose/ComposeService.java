package minos.store.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.docker.ImageBuild;

/**
 * A service of a {@link ComposeFile}, with everything that a node needs.
 *
 * @param place of its name, for messages
 * @param mounts its volumes and folders
 * @param ignored keys that Minos does not apply, although they may matter
 */
public record ComposeService(
    String name,
    Place place,
    Image image,
    Program program,
    List<Mount> mounts,
    Network network,
    Start start,
    List<String> ignored) {

  /** A line of a compose file. */
  public record Place(String file, int line) {
    @Override
    public String toString() {
      return file + ":" + line;
    }
  }

  /**
   * @param name if the image is built, the name that the result gets
   */
  public record Image(Optional<String> name, Optional<ImageBuild> build) {}

  /** How the server is started, as far as the service replaces the defaults of its image. */
  public record Program(
      Optional<List<String>> entrypoint,
      Optional<List<String>> command,
      Map<String, String> environment,
      Optional<String> user,
      Optional<String> workingFolder) {}

  /**
   * @param ports on which it listens in its container
   * @param hostNames its own host name, and further ones under which others find it
   * @param address its fixed IPv4 address
   */
  public record Network(List<Integer> ports, List<String> hostNames, Optional<String> address) {}

  /**
   * When and how often it is started.
   *
   * @param healthCheck command that succeeds in its container when it is ready
   * @param dependencies what other services must have reached first, by their names
   * @param restarts whether it is started again if it fails
   * @param profiles of which one must be chosen; empty if it always starts
   */
  public record Start(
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
   * @param source file or folder of this machine; empty for a volume
   * @param volume name of the volume; empty if it has none, or is no volume
   * @param target path in the container
   */
  public record Mount(String source, String volume, String target, boolean readOnly) {}

  /**
   * One copy for each of its containers; each has a host name of its own, besides those of the
   * service.
   */
  public List<ComposeService> instances(int count, String project) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(number -> {
          List<String> names = new ArrayList<>(network.hostNames);
          names.add(count > 1 ? 0 : names.size(), "%s-%s-%d".formatted(project, name, number));
          return new ComposeService(
              name,
              place,
              image,
              program,
              mounts,
              new Network(network.ports, names, network.address.filter(any -> number == 1)),
              start,
              ignored);
        })
        .toList();
  }

  ComposeService with(Image other) {
    return new ComposeService(name, place, other, program, mounts, network, start, ignored);
  }
}
