package minos.docker.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.local.LocalProgram;
import minos.time.Polling;
import minos.time.Time;

/** Starts Docker's daemon so that it outlives Minos. */
record DockerDaemon(Time time, Consumer<String> progress, Path log) {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Path PID_FILE = Path.of("/var/run/docker.pid");

  /** Starts the daemon and waits until it responds. */
  Engine start() throws ClusterFailed {
    Optional<Engine> running = tryConnect();
    if (running.isPresent()) {
      return running.get();
    }
    long startNanos = time.nanos();
    boolean hasSystemd = Files.isDirectory(Path.of("/run/systemd/system"));
    if (hasSystemd) {
      progress.accept("starting the docker service");
      LocalProgram.of("systemctl", "start", "docker").runWithLog(START_TIMEOUT, log);
    } else {
      removeStalePidFile();
      progress.accept("starting dockerd, log file " + log);
      // Use a new session, so that dockerd survives Ctrl-C and Minos's exit.
      LocalProgram.of("setsid", "--fork", "dockerd").runWithLog(START_TIMEOUT, log);
    }
    Optional<Engine> engine =
        Polling.lastResult(START_TIMEOUT, DockerDaemon::tryConnect, Optional::isPresent);
    if (engine.isEmpty()) {
      throw new ClusterFailed(
          "dockerd does not respond after %d s, see %s"
              .formatted((time.nanos() - startNanos) / 1_000_000_000, log));
    }
    return engine.get();
  }

  private static Optional<Engine> tryConnect() {
    try {
      return Optional.of(Engine.connect());
    } catch (ClusterFailed e) {
      return Optional.empty();
    }
  }

  /** Removes the pid file of a crashed daemon, which would prevent a new start. */
  private void removeStalePidFile() throws ClusterFailed {
    try {
      if (!Files.exists(PID_FILE)) {
        return;
      }
      String pidString = Files.readString(PID_FILE).strip();
      if (pidString.matches("\\d{1,9}") && isDockerd(Long.parseLong(pidString))) {
        progress.accept("dockerd is already running as process " + pidString);
        return;
      }
      Files.delete(PID_FILE);
      progress.accept("removed " + PID_FILE + ", because no dockerd has process id " + pidString);
    } catch (IOException e) {
      throw new ClusterFailed("cannot read or remove " + PID_FILE + ": " + e.getMessage(), e);
    }
  }

  private static boolean isDockerd(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().command())
        .filter(command -> command.endsWith("dockerd"))
        .isPresent();
  }
}
