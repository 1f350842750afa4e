package minos.docker;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The options for building an image, as {@code docker build} has them.
 *
 * @param context folder with all files that the Dockerfile copies
 * @param dockerfile path of the Dockerfile, from that folder
 * @param target stage to build; empty for the last one
 */
public record ImageBuild(
    Path context, String dockerfile, Map<String, String> arguments, Optional<String> target) {
  /** The usual name of a Dockerfile. */
  public static final String DOCKERFILE = "Dockerfile";

  /** Creates the options for a folder with a Dockerfile. */
  public ImageBuild(Path context) {
    this(context, DOCKERFILE, Map.of(), Optional.empty());
  }
}
