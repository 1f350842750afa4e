package minos.ssh;

import java.util.List;
import minos.cluster.FaultDisproven;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteHost;

/**
 * Verifies a power loss with unsynced canary files. Seeing a reboot is not enough: a clean shutdown
 * flushes the disks, which would hide a missing fsync.
 */
record CanaryFiles(RemoteHost host) {
  private String folder() {
    return host.folder() + "/unsynced";
  }

  /** Keeps writing files until the machine goes down, so that some file is always unsynced. */
  void startWriting() throws FaultNotInjected {
    host.runOrFail("mkdir -p %1$s && sync %1$s/..".formatted(folder()));
    host.launch(List.of("bash", host.folder() + "/node", "write_unsynced"));
    // The files are numbered. Once file 2 exists, file 1 has been written.
    host.runOrFail("until [ -e %s/2 ]; do sleep 0.02; done".formatted(folder()));
  }

  /** Requires that at least one file has lost its content, and removes the files. */
  void requireLostContent() throws FaultNotInjected {
    // Each file was written with the line "x"; grep -L lists those that lack it.
    boolean isLost = !host.runOrFail("grep -rLx x " + folder() + " 2>/dev/null; true").isEmpty();
    remove();
    if (!isLost) {
      throw new FaultDisproven(
          host.name()
              + " has kept all writes that were not synced, so a missing fsync cannot show; 'off'"
              + " must cut the power, as virsh destroy does, and not reboot or shut down");
    }
  }

  void remove() throws FaultNotInjected {
    // Move the folder first, so that the writer cannot add files while it is removed. If the move
    // fails, as it does for a missing folder, the command still succeeds.
    host.runOrFail("! mv %1$s %1$s.old 2>/dev/null || rm -r %1$s.old".formatted(folder()));
  }
}
