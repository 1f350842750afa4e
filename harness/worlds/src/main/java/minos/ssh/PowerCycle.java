package minos.ssh;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import minos.cluster.FaultNotInjected;
import minos.local.CommandResult;
import minos.time.Polling;

/** Switches a machine off and on. Tolerates a machine that is slow to go down. */
final class PowerCycle {
  private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(1);

  private final String node;
  private final PowerSwitch commands;
  private final BooleanSupplier isReachable;
  private final Limits limits;

  /** The result of the 'off' command; empty while the machine is known to be on. */
  private Optional<CommandResult> offResult = Optional.empty();

  private boolean isDown;

  /**
   * The timeouts of a power cycle.
   *
   * @param offTimeout how soon the machine must stop responding
   * @param lateOffTimeout how long the end of a run waits for a machine that did not stop in time
   * @param bootTimeout the timeout of each attempt to switch it on
   */
  record Limits(
      Duration offTimeout, Duration lateOffTimeout, Duration bootTimeout, int switchOnAttempts) {
    static final Limits DEFAULT =
        new Limits(
            Duration.ofSeconds(30),
            Duration.ofMinutes(2),
            Duration.ofSeconds(30),
            /* switchOnAttempts= */ 10);
  }

  PowerCycle(String node, PowerSwitch commands, BooleanSupplier isReachable, Limits limits) {
    this.node = node;
    this.commands = commands;
    this.isReachable = isReachable;
    this.limits = limits;
  }

  void switchOff() throws FaultNotInjected {
    CommandResult result = commands.off().run(COMMAND_TIMEOUT);
    offResult = Optional.of(result);
    // Ignore the exit code: a reset issued over ssh kills that ssh connection.
    if (!awaitDown(limits.offTimeout)) {
      throw new FaultNotInjected(
          "%s still answers after the command 'off', which %s; it must cut the power at once. If the machine goes down after the run, switch it on"
              .formatted(node, result.succeeded() ? "succeeded" : result.failureMessage()));
    }
  }

  /** Whether the machine has gone down since {@link #switchOff}, and needs {@link #switchOn}. */
  boolean isOff() {
    return awaitDown(Duration.ZERO);
  }

  /** Like {@link #isOff}, but waits for a machine that may still be shutting down. */
  boolean isOffAfterWaiting() {
    boolean mayStillGoDown =
        offResult
            .filter(it -> it.succeeded() || it.exitCode() == CommandResult.TIMED_OUT)
            .isPresent();
    return awaitDown(mayStillGoDown ? limits.lateOffTimeout : Duration.ZERO);
  }

  /** Whether the machine goes down within the timeout; false at once if 'off' has not been run. */
  private boolean awaitDown(Duration timeout) {
    if (!isDown && offResult.isPresent()) {
      isDown = Polling.untilWithLongPauses(timeout, () -> !isReachable.getAsBoolean());
    }
    return isDown;
  }

  /**
   * Runs the 'on' command, if any, and waits until a login succeeds. Retries, since the command has
   * no effect while the machine is still shutting down.
   */
  void switchOn(BooleanSupplier tryLogIn) throws FaultNotInjected {
    Optional<CommandResult> onResult = Optional.empty();
    for (int attempt = 0; attempt < limits.switchOnAttempts; attempt++) {
      onResult = commands.on().map(command -> command.run(COMMAND_TIMEOUT));
      if (onResult.filter(CommandResult::isProgramMissing).isPresent()) {
        break;
      }
      if (Polling.until(limits.bootTimeout, tryLogIn::getAsBoolean)) {
        offResult = Optional.empty();
        isDown = false;
        return;
      }
    }
    String commandFailure =
        onResult
            .filter(result -> !result.succeeded())
            .map(result -> ", and the command 'on' " + result.failureMessage())
            .orElse("");
    throw new FaultNotInjected(
        "%s has not returned%s; switch it on yourself".formatted(node, commandFailure));
  }
}
