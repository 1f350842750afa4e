package minos.store.compose;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.docker.ImageBuild;

/**
 * A service of a {@link ComposeFile}, with everything that a node needs.
 *
 * @param file and line of its name, for messages
 * @param image name of its image; if it is built, the name that the result gets
 * @param entrypoint replaces that of the image
 * @param command replaces that of the image
 * @param mounts its volumes and folders
 * @param ports on which it listens in its container
 * @param healthCheck command that succeeds in its container when it is ready
 * @param hostNames its own host name, and further ones under which others find it
 * @param user and working folder, where they are not those of the image
 * @param ignored keys that Minos does not apply, although they may matter
 */
public record ComposeService(
    String name,
    String file,
    int line,
    Optional<String> image,
    Optional<ImageBuild> build,
    Optional<List<String>> entrypoint,
    Optional<List<String>> command,
    Map<String, String> environment,
    List<Mount> mounts,
    List<Integer> ports,
    List<String> healthCheck,
    List<String> hostNames,
    Optional<String> user,
    Optional<String> workingFolder,
    List<String> ignored) {

  /** The file and the line, for messages. */
  public String place() {
    return file + ":" + line;
  }

  /**
   * A file or folder that is mounted into the container.
   *
   * @param source file or folder of this machine; empty for a volume
   * @param target path in the container
   */
  public record Mount(String source, String target, boolean readOnly) {}
}
