package minos.docker.engine;

import java.util.Map;
import minos.local.OwnerProcess;

/** Docker labels on everything that Minos creates, to find it again. */
public final class DockerLabels {
  /** The label of everything that Minos creates. */
  static final String MINOS = "minos";

  public static final String RUN = "minos.run";
  static final String OWNER = "minos.owner";
  public static final String NODE = "minos.node";

  /** The label of clusters that the user wants to keep. */
  public static final String KEPT = "minos.kept";

  /** The label of containers with a {@link minos.host.disk.LoopDisk}. */
  public static final String DISK = "minos.disk";

  /** The label of volumes with the file of a {@link minos.host.disk.LoopDisk}. */
  public static final String DISK_FILE = "minos.disk-file";

  /**
   * The label of nodes whose image has no tools for network faults; its value is the id of the
   * container that holds their network.
   */
  public static final String NETWORK = "minos.network";

  /** The label of images with a hash of the files that they were built from. */
  public static final String FINGERPRINT = "minos.fingerprint";

  private DockerLabels() {}

  public static Map<String, String> of(String run) {
    return Map.of(MINOS, "1", RUN, run, OWNER, OwnerProcess.self().label());
  }
}
