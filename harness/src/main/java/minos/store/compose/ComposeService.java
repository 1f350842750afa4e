package minos.store.compose;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.docker.ImageBuild;

/**
 * A service of a {@link ComposeFile}, with everything that a node needs.
 *
 * @param place of its name, for messages
 * @param mounts its volumes and folders
 * @param healthCheck command that succeeds in its container when it is ready
 * @param ignored keys that Minos does not apply, although they may matter
 */
public record ComposeService(
    String name,
    Place place,
    Image image,
    Program program,
    List<Mount> mounts,
    Network network,
    List<String> healthCheck,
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
   */
  public record Network(List<Integer> ports, List<String> hostNames) {}

  /**
   * A file or folder that is mounted into the container.
   *
   * @param source file or folder of this machine; empty for a volume
   * @param target path in the container
   */
  public record Mount(String source, String target, boolean readOnly) {}
}
