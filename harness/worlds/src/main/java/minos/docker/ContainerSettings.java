package minos.docker;

import java.util.List;
import java.util.Map;

/**
 * Container settings that only a few systems need.
 *
 * @param settableClocks whether Minos adds clock fault support that the image lacks; the {@link
 *     ContainerSpec} must then give the full command
 * @param hostNames the container's host name, then aliases that other nodes can resolve; empty for
 *     the node name
 * @param readOnly read-only mounts: container path to Docker host path
 * @param user the user that runs the server; empty for the image's default
 * @param workingFolder the server's working directory; empty for the image's default
 * @param image the container's image; empty for the cluster's image
 * @param moreData additional data folders
 * @param watchedCalls whether Minos intercepts the server's system calls; the {@link ContainerSpec}
 *     must then give the full command, too
 */
public record ContainerSettings(
    boolean settableClocks,
    List<String> hostNames,
    Map<String, String> readOnly,
    String user,
    String workingFolder,
    String image,
    List<String> moreData,
    boolean watchedCalls) {
  public static final ContainerSettings NONE =
      new ContainerSettings(
          /* settableClocks= */ false,
          /* hostNames= */ List.of(),
          /* readOnly= */ Map.of(),
          /* user= */ "",
          /* workingFolder= */ "",
          /* image= */ "");

  /** Creates the settings of a container with one data folder. */
  public ContainerSettings(
      boolean settableClocks,
      List<String> hostNames,
      Map<String, String> readOnly,
      String user,
      String workingFolder,
      String image) {
    this(
        settableClocks, hostNames, readOnly, user, workingFolder, image, /* moreData= */ List.of());
  }

  /** Creates the settings of a container whose system calls are not intercepted. */
  public ContainerSettings(
      boolean settableClocks,
      List<String> hostNames,
      Map<String, String> readOnly,
      String user,
      String workingFolder,
      String image,
      List<String> moreData) {
    this(
        settableClocks,
        hostNames,
        readOnly,
        user,
        workingFolder,
        image,
        moreData,
        /* watchedCalls= */ false);
  }

  public ContainerSettings withWatchedCalls() {
    return new ContainerSettings(
        settableClocks,
        hostNames,
        readOnly,
        user,
        workingFolder,
        image,
        moreData,
        /* watchedCalls= */ true);
  }

  /** A copy with additional data folders. */
  public ContainerSettings withMoreData(List<String> folders) {
    return new ContainerSettings(
        settableClocks, hostNames, readOnly, user, workingFolder, image, folders, watchedCalls);
  }

  public ContainerSettings withClocks() {
    return new ContainerSettings(
        /* settableClocks= */ true,
        hostNames,
        readOnly,
        user,
        workingFolder,
        image,
        moreData,
        watchedCalls);
  }

  /** A copy with another image. */
  public ContainerSettings withImage(String newImage) {
    return new ContainerSettings(
        settableClocks, hostNames, readOnly, user, workingFolder, newImage, moreData, watchedCalls);
  }
}
