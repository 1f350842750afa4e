package minos.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import minos.cluster.ClusterFailed;
import minos.local.Folders;
import minos.local.LocalProgram;

/**
 * A run's client programs and their output folder. The programs are killed when the cluster closes
 * or Minos dies.
 */
public final class ClientPrograms implements AutoCloseable {
  private final Path folder;
  private final ProgramOutput output;
  private final CleanupWatchdog watchdog;
  private final List<ClientProgram> programs = new CopyOnWriteArrayList<>();

  public ClientPrograms() throws ClusterFailed {
    this.folder = ClusterPrograms.createFolder();
    this.output = new ProgramOutput(folder);
    this.watchdog = new CleanupWatchdog(folder);
  }

  /**
   * Starts a program.
   *
   * @param name the client's name, which names its stderr file; a restarted client appends to that
   *     file
   * @throws IOException if the program does not exist or cannot be started
   */
  public ClientProgram start(String name, LocalProgram command, ClientProgram.Listener listener)
      throws IOException {
    programs.removeIf(ClientProgram::hasEnded);
    ClientProgram program =
        new ClientProgram(
            name, ProcessTree.start(command, output, name, /* logsStdout= */ false), listener);
    programs.add(program);
    return program;
  }

  /** The last lines that a client wrote to its standard error; empty if there are none. */
  public String lastOutput(String name) {
    return Files.exists(output.file(name, ProgramOutput.STDERR)) ? output.crashReason(name) : "";
  }

  /** Copies the standard error of all clients to {@code target/<name>/stderr}. */
  public void copyOutput(Path target) throws IOException {
    for (Path file : Folders.children(folder)) {
      String name = file.getFileName().toString();
      if (name.endsWith("." + ProgramOutput.STDERR) && Files.size(file) > 0) {
        String client = name.substring(0, name.lastIndexOf('.'));
        output.copyTo(target, client);
      }
    }
  }

  @Override
  public void close() {
    programs.forEach(ClientProgram::close);
    watchdog.close();
    Folders.deleteTemporary(folder);
  }
}
