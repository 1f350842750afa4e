package minos.store.adapter;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import minos.host.cluster.ServerLocation;
import minos.store.request.Placeholders;
import minos.store.request.RequestResult;
import minos.store.request.RequestSender;
import minos.store.request.TextTemplate;

/**
 * Runs shell commands on this machine, in the folder of the store description.
 *
 * @param servers under the addresses at which this machine reaches them
 */
record LocalServerShell(RequestSender sender, List<ServerLocation> servers) implements ServerShell {
  /** The time limit of a command; long enough to compact or copy much data. */
  static final Duration LIMIT = Duration.ofSeconds(30);

  @Override
  public Finished run(TextTemplate command, String node) {
    Map<String, String> values = Placeholders.ofClient(server(servers, node), List.of(command));
    String text = command.asScript().fill(values);
    return switch (sender.run(List.of("sh", "-c", text), LIMIT)) {
      case RequestResult.Answer(int exit, String out, String errors, var unused) ->
          new Finished(
              text, exit == 0 ? "" : "exit code " + exit, Finished.quoted(out + " " + errors));
      case RequestResult.NotSent(String why) -> new Finished(text, why, "");
      case RequestResult.NoAnswer(String why) -> new Finished(text, why, "");
      case RequestResult.TooLarge(String why) -> new Finished(text, why, "");
    };
  }

  static ServerLocation server(List<ServerLocation> servers, String node) {
    return servers.stream().filter(it -> it.node().equals(node)).findFirst().orElseThrow();
  }
}
