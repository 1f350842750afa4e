package minos.host.remote;

import java.time.Duration;
import java.util.Optional;
import minos.cluster.FaultNotInjected;
import minos.host.net.HostNetwork;
import minos.local.ShellText;
import minos.local.UniqueNumber;
import minos.log.MinosLog;
import minos.text.BundledText;
import minos.time.Polling;

/**
 * An exclusive lease on a host. A watchdog there (the guard) heals all faults and removes the
 * server when the lease ends or heartbeats stop.
 */
final class HostLease {
  static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(20);

  private static final MinosLog LOG = MinosLog.of(HostLease.class);
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);
  private static final Duration GUARD_TIMEOUT = Duration.ofSeconds(40);

  private final String pidFileName = "lease-" + UniqueNumber.next();
  private final String folder;
  private final InteractiveProcess guard;
  private volatile boolean hasEnded;

  /**
   * Acquires the lease and starts the guard.
   *
   * @param keepsData whether to keep the server's data, because the same run is reconnecting, for
   *     example after a power loss
   */
  HostLease(RemoteAccess access, String folder, boolean keepsData) throws FaultNotInjected {
    this.folder = folder;
    this.guard =
        new InteractiveProcess(access.asRoot(RemoteHost.SCRIPT_PRELUDE + setupScript(keepsData)));
    InteractiveProcess.Answer answer = guard.readUntilLine("minos: leased", GUARD_TIMEOUT);
    if (answer.markerLine().isEmpty()) {
      guard.close();
      throw new FaultNotInjected(answer.lastLine());
    }
    firstLeftover(answer).ifPresent(line -> LOG.warn("leftover from an earlier run: {}", line));
    Thread.ofPlatform().daemon().name("minos-lease").start(this::sendHeartbeats);
  }

  /**
   * Locks the host, installs {@code node.sh} and the script that removes Minos's network rules,
   * cleans up after an earlier run, and starts the guard. The guard gets a session of its own, so
   * that it outlives the shell and keeps the lock. The file {@code mark} gets a unique number, with
   * which the server's processes are tagged.
   */
  private String setupScript(boolean keepsData) {
    return """
    umask 022
    mkdir -p %1$s && exec 8>%1$s.lock || exit
    flock -w 3 8 || { echo "in use by another Minos run; wait for it to finish"; exit; }
    cd %1$s && printf %%s %2$s >node.new && printf %%s %3$s >heal || exit
    mv node.new node
    bash %1$s/node recover %4$s
    echo %7$d >mark
    : >output && chmod 666 output && cd /
    setsid bash %1$s/node guard %5$s %6$d <&0 &
    wait
    """
        .formatted(
            folder, // %1
            ShellText.quote(BundledText.read(HostLease.class, "node.sh")), // %2
            ShellText.quote(HostNetwork.removalScript()), // %3
            keepsData ? "same-run" : "new-run", // %4
            pidFileName, // %5
            HEARTBEAT_TIMEOUT.toSeconds(), // %6
            UniqueNumber.next()); // %7
  }

  private void sendHeartbeats() {
    while (!hasEnded && guard.isAlive()) {
      guard.send("\n");
      Polling.pause(HEARTBEAT_INTERVAL);
    }
  }

  /**
   * Wraps a script so that it cannot overlap with healing. The script refuses to start once healing
   * has begun, and the guard waits for a running script, which holds a shared lock on the pid file
   * as descriptor 9.
   */
  String wrapInLeaseCheck(String script) {
    return """
    { exec 9<%1$s; } 2>/dev/null && flock -s 9 && [ -e %1$s ] ||
      { echo "it has healed itself and removed its server, since it did not hear from Minos"; exit 125; }
    %2$s\
    """
        .formatted(pidFile(), script);
  }

  /** The file with the process id of the guard. */
  String pidFile() {
    return folder + "/" + pidFileName;
  }

  /** Ends the lease, so that the guard heals the host; returns a message if faults may remain. */
  Optional<String> end() {
    hasEnded = true;
    guard.closeStdin();
    InteractiveProcess.Answer answer = guard.readUntilLine("minos: ended", GUARD_TIMEOUT);
    guard.close();
    if (answer.markerLine().isEmpty()) {
      return Optional.of(
          "it does not answer; it heals itself %d s after it last heard from Minos"
              .formatted(HEARTBEAT_TIMEOUT.toSeconds()));
    }
    return firstLeftover(answer).map(line -> "it is not healed: " + line);
  }

  /** The first line of the host's output that reports something not cleaned up. */
  private static Optional<String> firstLeftover(InteractiveProcess.Answer answer) {
    return answer
        .priorOutput()
        .lines()
        .filter(line -> HostNetwork.hasLeftovers(line) || line.startsWith("minos: "))
        .findFirst();
  }

  /** Drops the lease of a dead host. */
  void abandon() {
    hasEnded = true;
    guard.close();
  }
}
