package minos.docker;

import java.util.List;
import java.util.Map;

/**
 * Container settings that only a few systems need.
 *
 * @param settableClocks whether the clocks of its server can be set, although its image brings
 *     nothing for that; the spec then has to name its whole command
 * @param hostNames its own host name, and further ones under which the other nodes find it; empty
 *     for the name of the node
 * @param readOnly files and folders of the Docker host that it can read, by their path in the
 *     container
 * @param user that runs the server; empty for that of the image
 * @param workingFolder of the server; empty for that of the image
 * @param image image of its own; empty for that of the cluster
 * @param moreData further folders that are treated like its data folder
 * @param watchedCalls whether Minos watches the system calls of its server; this, too, needs its
 *     whole command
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
      new ContainerSettings(false, List.of(), Map.of(), "", "", "");

  /** Creates the settings of a container with one data folder. */
  public ContainerSettings(
      boolean settableClocks,
      List<String> hostNames,
      Map<String, String> readOnly,
      String user,
      String workingFolder,
      String image) {
    this(settableClocks, hostNames, readOnly, user, workingFolder, image, List.of());
  }

  /** Creates the settings of a container whose system calls nobody watches. */
  public ContainerSettings(
      boolean settableClocks,
      List<String> hostNames,
      Map<String, String> readOnly,
      String user,
      String workingFolder,
      String image,
      List<String> moreData) {
    this(settableClocks, hostNames, readOnly, user, workingFolder, image, moreData, false);
  }

  public ContainerSettings withWatchedCalls() {
    return new ContainerSettings(
        settableClocks, hostNames, readOnly, user, workingFolder, image, moreData, true);
  }

  /** A copy with further data folders. */
  public ContainerSettings withMoreData(List<String> folders) {
    return new ContainerSettings(
        settableClocks, hostNames, readOnly, user, workingFolder, image, folders, watchedCalls);
  }

  public ContainerSettings withClocks() {
    return new ContainerSettings(
        true, hostNames, readOnly, user, workingFolder, image, moreData, watchedCalls);
  }

  /** A copy with another image. */
  public ContainerSettings withImage(String other) {
    return new ContainerSettings(
        settableClocks, hostNames, readOnly, user, workingFolder, other, moreData, watchedCalls);
  }
}
