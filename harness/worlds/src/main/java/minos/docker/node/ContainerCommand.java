package minos.docker.node;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import minos.docker.Engine;
import minos.docker.engine.ContainerLogs;
import minos.local.CommandResult;

/** Runs a command in a running container with the tools of its image, as docker exec does. */
final class ContainerCommand {
  /**
   * The exit code of docker exec if the engine refuses the command, for example because the
   * container is down.
   */
  private static final int EXIT_REFUSED = 125;

  private ContainerCommand() {}

  /**
   * Runs a command and waits for it to exit.
   *
   * @param container the container's id
   * @return the command's exit code, with its output and errors
   */
  static CommandResult run(Engine engine, String container, Duration timeout, String... command) {
    ByteArrayOutputStream outputBytes = new ByteArrayOutputStream();
    try {
      String execId =
          engine
              .client()
              .execCreateCmd(container)
              .withCmd(command)
              .withAttachStdout(true)
              .withAttachStderr(true)
              .exec()
              .getId();
      boolean hasEnded;
      try (var callback = ContainerLogs.payloadsTo(outputBytes::writeBytes)) {
        hasEnded =
            engine
                .client()
                .execStartCmd(execId)
                .exec(callback)
                .awaitCompletion(timeout.toMillis(), TimeUnit.MILLISECONDS);
      }
      Long reportedExitCode = engine.client().inspectExecCmd(execId).exec().getExitCodeLong();
      int exitCode =
          hasEnded && reportedExitCode != null
              ? reportedExitCode.intValue()
              : CommandResult.TIMED_OUT;
      return new CommandResult(exitCode, outputBytes.toString(StandardCharsets.UTF_8));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new CommandResult(CommandResult.TIMED_OUT, "interrupted");
    } catch (IOException | RuntimeException e) {
      return new CommandResult(EXIT_REFUSED, Engine.reason(e));
    }
  }
}
