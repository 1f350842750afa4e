package minos.docker.node;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import minos.docker.Engine;
import minos.local.CommandResult;
import minos.local.LocalProgram;

/**
 * Runs bash scripts in a running container: as root on the Docker host with nsenter (4 ms instead
 * of 100), otherwise with docker exec.
 */
public final class NodeShell {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private final Engine engine;
  private final boolean mayEnter;
  private final LocalProgram entrance;

  public NodeShell(Engine engine) {
    this(engine, true);
  }

  public NodeShell(Engine engine, boolean mayEnter) {
    this.engine = engine;
    this.mayEnter =
        mayEnter
            && "root".equals(System.getProperty("user.name"))
            && LocalProgram.find("nsenter").isPresent();
    this.entrance = ahead().and("nsenter", "-m", "-n", "-t");
  }

  /** Returns a command that runs another one with real-time priority, if the kernel allows that. */
  private static LocalProgram ahead() {
    LocalProgram ahead = LocalProgram.of("chrt", "-f", "1");
    return ahead.and("true").run(LIMIT).succeeded() ? ahead : LocalProgram.of();
  }

  /**
   * @param container id
   * @param pid id of its first process on the Docker host
   */
  CommandResult run(String container, long pid, String script) {
    return mayEnter && isHere(container, pid)
        ? entrance.and(Long.toString(pid), "bash", "-s").with("PATH", PATH).run(LIMIT, script)
        : ContainerCommand.run(engine, container, LIMIT, "bash", "-c", script);
  }

  /** Whether a process id on this machine belongs to the container. */
  static boolean isHere(String container, long pid) {
    try {
      return pid > 0 && Files.readString(Path.of("/proc/" + pid + "/cgroup")).contains(container);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Starts a program in the container without waiting for its end; it ends when the container ends.
   */
  void launch(String container, List<String> words) {
    String exec =
        engine
            .client()
            .execCreateCmd(container)
            .withCmd(words.toArray(String[]::new))
            .exec()
            .getId();
    try {
      engine
          .client()
          .execStartCmd(exec)
          .withDetach(true)
          .exec(new ResultCallback.Adapter<Frame>())
          .awaitCompletion(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
