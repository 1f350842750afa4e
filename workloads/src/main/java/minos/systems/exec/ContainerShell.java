package minos.systems.exec;

import java.time.Duration;
import java.util.List;
import minos.docker.Containers;
import minos.docker.LocalCommand;
import minos.process.ServerLocation;

/**
 * Runs shell commands in the container of a server, where its data and tools are; if the image has
 * no shell, runs them on this machine.
 *
 * @param servers under the addresses at which they reach one another
 */
record ContainerShell(Inside inside, List<ServerLocation> servers, ServerShell machine)
    implements ServerShell {
  /** Runs a program in the container of a node, see {@link Containers#runInside}. */
  interface Inside {
    LocalCommand.Result run(String node, Duration limit, String... words);
  }

  @Override
  public Finished run(TextTemplate command, String node) {
    String text =
        command.asScript().fill(Placeholders.values(LocalServerShell.server(servers, node)));
    // A command may fail like a missing shell, so that is found out first.
    if (inside.run(node, LocalServerShell.LIMIT, "sh", "-c", ":").lacksProgram()) {
      return command.placeholders().contains(Placeholders.DATA)
          ? new Finished(
              text, "the command uses {data}, so it needs 'sh' in the image, which has none", "")
          : machine.run(command, node);
    }
    LocalCommand.Result result = inside.run(node, LocalServerShell.LIMIT, "sh", "-c", text);
    return new Finished(
        text,
        result.succeeded() ? "" : "exit code " + result.exit(),
        Finished.quoted(result.output()));
  }
}
