package minos.ssh;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.cluster.FaultDisproven;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteHost;
import minos.host.remote.RemoteNode;
import minos.time.Polling;

/** A node on an SSH machine, with support for power loss. */
public final class MachineNode extends RemoteNode {
  /** The pause between logins, since many logins in a short time trigger brute-force protection. */
  private static final Duration LOGIN_PAUSE = Duration.ofSeconds(2);

  private static final Duration REACHABILITY_TIMEOUT = Duration.ofSeconds(2);

  private final Machine machine;
  private final CanaryFiles canaryFiles;
  private volatile Optional<PowerCycle> powerCycle = Optional.empty();

  MachineNode(String name, Machine machine, Path localFolder) throws IOException {
    super(new RemoteHost(name, Machines.RUN_FOLDER, machine), localFolder);
    this.machine = machine;
    this.canaryFiles = new CanaryFiles(super.host());
  }

  void setPowerSwitch(PowerSwitch commands) {
    powerCycle =
        Optional.of(new PowerCycle(name(), commands, this::isReachable, PowerCycle.Limits.DEFAULT));
  }

  /**
   * Cuts the power. The next {@link #start} verifies that the machine rebooted and lost unsynced
   * data. For that, the machine keeps writing canary files without fsync until it goes down.
   */
  @Override
  public synchronized void losePower() throws FaultNotInjected {
    PowerCycle cycle =
        powerCycle.orElseThrow(() -> new FaultNotInjected(name() + " has no 'power'"));
    if (cycle.isOff()) {
      return;
    }
    expectNextExit();
    canaryFiles.startWriting();
    cycle.switchOff();
    host().disconnect();
  }

  private boolean isReachable() {
    return machine.asRoot("true").run(REACHABILITY_TIMEOUT).succeeded();
  }

  @Override
  public synchronized void start() throws FaultNotInjected {
    boolean wasOff = powerCycle.filter(PowerCycle::isOff).isPresent();
    String previousBootId = machine.survey().bootId();
    if (wasOff) {
      switchOn();
    }
    super.start();
    if (wasOff) {
      if (machine.survey().bootId().equals(previousBootId)) {
        throw new FaultDisproven(
            name() + " has not booted since the command 'off', so it has not lost its power");
      }
      canaryFiles.requireLostContent();
    }
  }

  private void switchOn() throws FaultNotInjected {
    host().disconnect();
    powerCycle.orElseThrow().switchOn(this::tryLogIn);
    connect(machine.addresses());
  }

  private boolean tryLogIn() {
    try {
      machine.logIn();
      return true;
    } catch (FaultNotInjected e) {
      Polling.pause(LOGIN_PAUSE);
      return false;
    }
  }

  /**
   * Switches the machine on again if it is off, and removes the data of the run. Returns a message
   * if something could not be cleaned up.
   */
  @Override
  public synchronized Optional<String> release() {
    try {
      boolean isOff = powerCycle.map(PowerCycle::isOffAfterWaiting).orElse(false);
      if (isOff) {
        switchOn();
      }
      if (powerCycle.isPresent() && host().isConnected()) {
        canaryFiles.remove();
      }
    } catch (FaultNotInjected e) {
      return super.release().or(() -> Optional.ofNullable(e.getMessage()));
    }
    return super.release();
  }

  /**
   * Verifies a power loss with unsynced canary files. Seeing a reboot is not enough: a clean
   * shutdown flushes the disks, which would hide a missing fsync.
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
}
