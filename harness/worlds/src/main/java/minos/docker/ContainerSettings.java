package minos.docker;

import java.util.List;
import java.util.Map;
import minos.host.ServerFile;

/**
 * Container settings that only a few systems need.
 *
 * @param settableClocks whether Minos adds clock fault support that the image lacks; the {@link
 *     ContainerSpec} must then give the full command
 * @param watchedCalls whether Minos intercepts the server's system calls; the {@link ContainerSpec}
 *     must then give the full command, too
 * @param hostNames the container's host name, then aliases that other nodes can resolve; empty for
 *     the node name
 * @param readOnly read-only mounts: container path to Docker host path
 * @param copiedFiles the files to copy into the container
 * @param user the user that runs the server; empty for the image's default
 * @param workingFolder the server's working directory; empty for the image's default
 * @param image the container's image; empty for the cluster's image
 * @param moreData additional data folders
 */
public record ContainerSettings(
    boolean settableClocks,
    boolean watchedCalls,
    List<String> hostNames,
    Map<String, String> readOnly,
    List<ServerFile> copiedFiles,
    String user,
    String workingFolder,
    String image,
    List<String> moreData) {
  public static final ContainerSettings NONE =
      of(/* settableClocks= */ false, /* watchedCalls= */ false);

  /** The settings of a container that differs from its image only in its support for faults. */
  public static ContainerSettings of(boolean settableClocks, boolean watchedCalls) {
    return new ContainerSettings(
        settableClocks,
        watchedCalls,
        /* hostNames= */ List.of(),
        /* readOnly= */ Map.of(),
        /* copiedFiles= */ List.of(),
        /* user= */ "",
        /* workingFolder= */ "",
        /* image= */ "",
        /* moreData= */ List.of());
  }
}
