package minos.docker.node;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import minos.docker.Engine;
import minos.docker.engine.ContainerLogs;
import minos.local.CommandResult;
import minos.local.LocalProgram;

/**
 * Runs bash scripts in a running container. Uses nsenter (4 ms per script) if Minos is root on the
 * Docker host, and docker exec (100 ms) otherwise.
 */
public final class NodeShell {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /**
   * The exit code of docker exec if the engine refuses the command, for example because the
   * container is down.
   */
  private static final int EXIT_REFUSED = 125;

  private final Engine engine;
  private final boolean mayUseNsenter;
  private final LocalProgram nsenter;

  public NodeShell(Engine engine) {
    this(engine, /* mayUseNsenter= */ true);
  }

  public NodeShell(Engine engine, boolean mayUseNsenter) {
    this.engine = engine;
    this.mayUseNsenter =
        mayUseNsenter
            && "root".equals(System.getProperty("user.name"))
            && LocalProgram.find("nsenter").isPresent();
    // Enters the mount and network namespaces of a process, whose pid run() appends.
    this.nsenter = realTimePrefix().withArguments("nsenter", "-m", "-n", "-t");
  }

  /**
   * Returns a command prefix that gives real-time priority, if the kernel allows that; otherwise an
   * empty prefix.
   */
  private static LocalProgram realTimePrefix() {
    LocalProgram realTimePrefix = LocalProgram.of("chrt", "-f", "1");
    boolean isAllowed = realTimePrefix.withArguments("true").run(TIMEOUT).succeeded();
    return isAllowed ? realTimePrefix : LocalProgram.of();
  }

  /**
   * Runs a script and waits for it to exit.
   *
   * @param container the container's id
   * @param pid the host pid of its main process
   */
  CommandResult run(String container, long pid, String script) {
    return mayUseNsenter && isLocalProcessOf(container, pid)
        ? nsenter
            .withArguments(Long.toString(pid), "bash", "-s")
            .withEnvironment("PATH", PATH)
            .run(TIMEOUT, script)
        : exec(container, TIMEOUT, "bash", "-c", script);
  }

  /** Whether a process id on this machine belongs to the container. */
  static boolean isLocalProcessOf(String container, long pid) {
    try {
      return pid > 0 && Files.readString(Path.of("/proc/" + pid + "/cgroup")).contains(container);
    } catch (IOException e) {
      return false;
    }
  }

  /** Starts a program in the container, detached; it exits with the container. */
  void launch(String container, List<String> command) {
    String execId =
        engine
            .client()
            .execCreateCmd(container)
            .withCmd(command.toArray(String[]::new))
            .exec()
            .getId();
    try {
      engine
          .client()
          .execStartCmd(execId)
          .withDetach(true)
          .exec(new ResultCallback.Adapter<Frame>())
          .awaitCompletion(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Runs a command with the tools of the image, as docker exec does, and waits for it to exit.
   *
   * @param container the container's id
   * @return the command's exit code, with its output and errors
   */
  CommandResult exec(String container, Duration timeout, String... command) {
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
