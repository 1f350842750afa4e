package minos.docker.image;

import com.github.dockerjava.api.model.ContainerConfig;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.docker.Engine;
import org.jspecify.annotations.Nullable;

/**
 * The default command and data folders of an image.
 *
 * @param entrypoint the image's ENTRYPOINT
 * @param arguments the image's CMD
 * @param volumes the image's VOLUME folders; may be empty
 */
public record ImageDefaults(List<String> entrypoint, List<String> arguments, List<String> volumes) {

  private static final List<String> SHELLS = List.of("bash", "sh", "/bin/bash", "/bin/sh");

  /** Reads the defaults of an image, which the engine must have. */
  public static ImageDefaults of(Engine engine, String image) {
    ContainerConfig config = engine.client().inspectImageCmd(image).exec().getConfig();
    if (config == null) {
      return new ImageDefaults(List.of(), List.of(), List.of());
    }
    Map<String, ?> volumes = config.getVolumes();
    return new ImageDefaults(
        listOrEmpty(config.getEntrypoint()),
        listOrEmpty(config.getCmd()),
        volumes == null ? List.of() : List.copyOf(volumes.keySet()));
  }

  /** The entry point and the arguments of a container. */
  public List<String> command() {
    return Stream.concat(entrypoint.stream(), arguments.stream()).toList();
  }

  /**
   * A copy with extra arguments. If the image has an ENTRYPOINT, they replace its CMD, as in {@code
   * docker run}; otherwise they follow its CMD. They are ignored if the image starts no server.
   */
  public ImageDefaults withArguments(List<String> extraArguments) {
    if (extraArguments.isEmpty() || !startsServer()) {
      return this;
    }
    List<String> serverCommand = entrypoint.isEmpty() ? arguments : entrypoint;
    return new ImageDefaults(serverCommand, extraArguments, volumes);
  }

  /** Whether a container of this image starts a server, not just a shell. */
  public boolean startsServer() {
    return command().stream().anyMatch(word -> !SHELLS.contains(word));
  }

  private static List<String> listOrEmpty(String @Nullable [] words) {
    return words == null ? List.of() : List.of(words);
  }
}
