package minos.docker;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The options for building an image, as for {@code docker build}.
 *
 * @param context the folder with all files that the Dockerfile copies
 * @param dockerfile the path of the Dockerfile, relative to that folder
 * @param target the stage to build; empty for the last stage
 */
public record ImageBuild(
    Path context, String dockerfile, Map<String, String> arguments, Optional<String> target) {
  /** The usual name of a Dockerfile. */
  public static final String DOCKERFILE = "Dockerfile";

  /** Creates the options for a folder with a Dockerfile. */
  public ImageBuild(Path context) {
    this(context, DOCKERFILE, /* arguments= */ Map.of(), /* target= */ Optional.empty());
  }
}
