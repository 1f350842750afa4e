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

/** A node on a machine, which may lose its power. */
public final class MachineNode extends RemoteNode {
  /** Between logins, since many in a short time set off guards against intruders. */
  private static final Duration LOGIN_PAUSE = Duration.ofSeconds(2);

  private final Machine machine;
  private final UnsyncedFiles unsynced;
  private volatile Optional<PowerCycle> power = Optional.empty();

  MachineNode(String name, Machine machine, Path local) throws IOException {
    super(new RemoteHost(name, Machines.RUN_FOLDER, machine), local);
    this.machine = machine;
    this.unsynced = new UnsyncedFiles(super.host());
  }

  void use(PowerSwitch commands) {
    power = Optional.of(new PowerCycle(name(), commands, this::answers, PowerCycle.Limits.USUAL));
  }

  /** The machine must fall silent now, and return later without what it had not synced. */
  @Override
  public synchronized void losePower() throws FaultNotInjected {
    PowerCycle cycle = power.orElseThrow(() -> new FaultNotInjected(name() + " has no 'power'"));
    if (cycle.isOff()) {
      return;
    }
    expectEnd();
    unsynced.startWriting();
    cycle.switchOff();
    host().forget();
  }

  private boolean answers() {
    return machine.asRoot("true").run(LOGIN_PAUSE).succeeded();
  }

  @Override
  public synchronized void start() throws FaultNotInjected {
    boolean wasOff = power.filter(PowerCycle::isOff).isPresent();
    String before = machine.survey().boot();
    if (wasOff) {
      switchOn();
    }
    super.start();
    if (wasOff) {
      if (machine.survey().boot().equals(before)) {
        throw new FaultDisproven(
            name() + " has not booted since the command 'off', so it has not lost its power");
      }
      unsynced.requireLoss();
    }
  }

  private void switchOn() throws FaultNotInjected {
    host().forget();
    power.orElseThrow().switchOn(this::logsIn);
    connect(machine.addresses());
  }

  private boolean logsIn() {
    try {
      machine.logIn();
      return true;
    } catch (FaultNotInjected e) {
      Polling.pause(LOGIN_PAUSE);
      return false;
    }
  }

  /** Leaves no machine switched off, or with the data of the run. */
  @Override
  public synchronized Optional<String> release() {
    try {
      if (power.filter(PowerCycle::isOffInTheEnd).isPresent()) {
        switchOn();
      }
      if (power.isPresent() && host().isConnected()) {
        unsynced.remove();
      }
    } catch (FaultNotInjected e) {
      return super.release().or(() -> Optional.ofNullable(e.getMessage()));
    }
    return super.release();
  }
}
