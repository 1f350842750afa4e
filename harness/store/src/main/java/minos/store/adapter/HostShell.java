package minos.store.adapter;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import minos.cluster.FaultNotInjected;
import minos.host.Host;
import minos.host.cluster.ServerLocation;
import minos.local.CommandResult;
import minos.store.request.Placeholders;
import minos.store.request.TextTemplate;

/**
 * Runs shell commands on the host of a server, where its data and tools are; on this machine if it
 * has no host of its own, or no shell there.
 *
 * @param servers under the addresses at which they reach one another
 */
record HostShell(
    Function<String, Optional<Host>> hosts, List<ServerLocation> servers, ServerShell machine)
    implements ServerShell {
  @Override
  public Finished run(TextTemplate command, String node) {
    Optional<Host> host = hosts.apply(node);
    if (host.isEmpty()) {
      return machine.run(command, node);
    }
    String text = script(command, node);
    // A command may fail like a missing shell, so that is found out first.
    if (host.get().runBesideServer(LocalServerShell.LIMIT, "sh", "-c", ":").lacksProgram()) {
      return command.placeholders().contains(Placeholders.DATA)
          ? new Finished(
              text, "the command uses {data}, so it needs 'sh' in the image, which has none", "")
          : machine.run(command, node);
    }
    CommandResult result = host.get().runBesideServer(LocalServerShell.LIMIT, "sh", "-c", text);
    return new Finished(
        text,
        result.succeeded() ? "" : "exit code " + result.exit(),
        Finished.quoted(result.output()));
  }

  @Override
  public void addPendingHeal(TextTemplate heal, String node) throws FaultNotInjected {
    Optional<Host> host = hosts.apply(node);
    if (host.isPresent()) {
      host.get().addPendingHeal(script(heal, node));
    }
  }

  @Override
  public void removePendingHeal(TextTemplate heal, String node) throws FaultNotInjected {
    Optional<Host> host = hosts.apply(node);
    if (host.isPresent()) {
      host.get().removePendingHeal(script(heal, node));
    }
  }

  private String script(TextTemplate command, String node) {
    return command.asScript().fill(Placeholders.values(LocalServerShell.server(servers, node)));
  }
}
