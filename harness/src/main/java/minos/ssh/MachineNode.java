package minos.ssh;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteHost;
import minos.host.remote.RemoteNode;
import minos.local.CommandResult;
import minos.time.Polling;

/** A node on a machine, which may lose its power. */
final class MachineNode extends RemoteNode {
  private static final Duration COMMAND_LIMIT = Duration.ofMinutes(1);
  private static final Duration OFF_LIMIT = Duration.ofSeconds(30);
  private static final Duration BOOT_LIMIT = Duration.ofMinutes(5);

  /** Between logins, since many in a short time set off guards against intruders. */
  private static final Duration LOGIN_PAUSE = Duration.ofSeconds(2);

  private final Machine machine;
  private volatile Optional<PowerSwitch> power = Optional.empty();
  private boolean isOff;

  MachineNode(String name, Machine machine, Path local) throws IOException {
    super(new RemoteHost(name, Machines.RUN_FOLDER, machine), local);
    this.machine = machine;
  }

  void use(PowerSwitch commands) {
    power = Optional.of(commands);
  }

  /** The machine must fall silent now, and return with a new boot later. */
  @Override
  public synchronized void losePower() throws FaultNotInjected {
    PowerSwitch commands =
        power.orElseThrow(() -> new FaultNotInjected(name() + " has no 'power'"));
    expectEnd();
    CommandResult result = commands.off().run(COMMAND_LIMIT);
    // Its exit code says little: a reboot through ssh breaks its own connection.
    if (!Polling.until(OFF_LIMIT, () -> !answers())) {
      throw new FaultNotInjected(
          "%s still answers after the command 'off', which %s"
              .formatted(name(), result.succeeded() ? "succeeded" : result.failure()));
    }
    isOff = true;
    host().forget();
  }

  private boolean answers() {
    return machine.asRoot("true").run(LOGIN_PAUSE).succeeded();
  }

  @Override
  public synchronized void start() throws FaultNotInjected {
    if (isOff) {
      String before = machine.survey().boot();
      switchOn();
      isOff = false;
      connect(machine.addresses());
      if (machine.survey().boot().equals(before)) {
        throw new FaultNotInjected(
            name() + " has not booted since the command 'off', so it has not lost its power");
      }
    }
    super.start();
  }

  private void switchOn() throws FaultNotInjected {
    Optional<CommandResult> failed =
        power
            .flatMap(PowerSwitch::on)
            .map(on -> on.run(COMMAND_LIMIT))
            .filter(result -> !result.succeeded());
    if (failed.isPresent()) {
      throw new FaultNotInjected(name() + ": the command 'on' " + failed.get().failure());
    }
    if (!Polling.until(BOOT_LIMIT, this::logsIn)) {
      throw new FaultNotInjected(
          name() + " has not returned within " + BOOT_LIMIT.toMinutes() + " minutes");
    }
  }

  private boolean logsIn() {
    try {
      MachineSurvey unused = machine.logIn();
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
      if (isOff) {
        switchOn();
        connect(machine.addresses());
      }
    } catch (FaultNotInjected e) {
      return super.release().or(() -> Optional.ofNullable(e.getMessage()));
    }
    return super.release();
  }
}
