package minos.ssh;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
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
}
