package minos.ssh;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import minos.cluster.FaultNotInjected;
import minos.local.CommandResult;
import minos.time.Polling;

/** Switches a machine off and on, also one that goes down later than it should. */
final class PowerCycle {
  private static final Duration COMMAND_LIMIT = Duration.ofMinutes(1);

  private final String node;
  private final PowerSwitch commands;
  private final BooleanSupplier answers;
  private final Limits limits;

  /** How the command 'off' has ended; empty while the machine is known to be on. */
  private Optional<CommandResult> off = Optional.empty();

  private boolean isSilent;

  /**
   * @param off until the machine must be silent
   * @param lateOff how long the end of a run waits for a machine that was not
   * @param boot for each attempt to switch it on
   */
  record Limits(Duration off, Duration lateOff, Duration boot, int attempts) {
    static final Limits USUAL =
        new Limits(Duration.ofSeconds(30), Duration.ofMinutes(2), Duration.ofSeconds(30), 10);
  }

  PowerCycle(String node, PowerSwitch commands, BooleanSupplier answers, Limits limits) {
    this.node = node;
    this.commands = commands;
    this.answers = answers;
    this.limits = limits;
  }

  void switchOff() throws FaultNotInjected {
    CommandResult result = commands.off().run(COMMAND_LIMIT);
    off = Optional.of(result);
    // Its exit code says little: a reset through ssh breaks its own connection.
    if (!fallsSilent(limits.off)) {
      throw new FaultNotInjected(
          "%s still answers after the command 'off', which %s; it must cut the power at once. If the machine goes down after the run, switch it on"
              .formatted(node, result.succeeded() ? "succeeded" : result.failure()));
    }
  }

  /** Whether it has gone down since {@link #switchOff}, and needs {@link #switchOn}. */
  boolean isOff() {
    return fallsSilent(Duration.ZERO);
  }

  /** Like {@link #isOff}, but waits for a machine that may still be shutting down. */
  boolean isOffInTheEnd() {
    boolean mayFollow =
        off.filter(it -> it.succeeded() || it.exit() == CommandResult.TIMED_OUT).isPresent();
    return fallsSilent(mayFollow ? limits.lateOff : Duration.ZERO);
  }

  private boolean fallsSilent(Duration limit) {
    isSilent =
        isSilent
            || (off.isPresent() && Polling.untilAnswered(limit, () -> !answers.getAsBoolean()));
    return isSilent;
  }

  /** Repeats 'on', which fails or does nothing while a machine is still shutting down. */
  void switchOn(BooleanSupplier logsIn) throws FaultNotInjected {
    Optional<CommandResult> on = Optional.empty();
    for (int attempt = 0; attempt < limits.attempts; attempt++) {
      on = commands.on().map(command -> command.run(COMMAND_LIMIT));
      if (on.filter(CommandResult::lacksProgram).isPresent()) {
        break;
      }
      if (Polling.until(limits.boot, logsIn::getAsBoolean)) {
        off = Optional.empty();
        isSilent = false;
        return;
      }
    }
    throw new FaultNotInjected(
        "%s has not returned%s; switch it on yourself"
            .formatted(
                node,
                on.filter(result -> !result.succeeded())
                    .map(result -> ", and the command 'on' " + result.failure())
                    .orElse("")));
  }
}
