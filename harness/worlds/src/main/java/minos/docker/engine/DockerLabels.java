package minos.docker.engine;

import java.util.Map;
import minos.local.OwnerProcess;

/** Docker labels on everything that Minos creates, to find it again. */
public final class DockerLabels {
  /** The label of everything that Minos creates. */
  static final String MINOS = "minos";

  public static final String RUN = "minos.run";

  /** The value identifies the Minos process that created the object. */
  static final String OWNER = "minos.owner";

  public static final String NODE = "minos.node";

  /** The label of clusters that the user wants to keep. */
  public static final String KEPT = "minos.kept";

  /** Marks containers with a {@link minos.host.disk.LoopDisk}. */
  public static final String HAS_LOOP_DISK = "minos.disk";

  /** Marks volumes that hold a {@link minos.host.disk.LoopDisk} backing file. */
  public static final String LOOP_DISK_FILE = "minos.disk-file";

  /**
   * Marks nodes whose image lacks the tools for network faults. The value is the id of the sidecar
   * container that owns the network namespace.
   */
  public static final String NETWORK_SIDECAR = "minos.network";

  /** An image label; the value is a hash of the image's source files. */
  public static final String FINGERPRINT = "minos.fingerprint";

  private DockerLabels() {}

  public static Map<String, String> forRun(String run) {
    return Map.of(MINOS, "1", RUN, run, OWNER, OwnerProcess.self().label());
  }
}
