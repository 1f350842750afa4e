package minos.app.init.watch;

import java.util.ArrayList;
import java.util.List;
import minos.app.init.project.DescriptionText;

/**
 * Writes the roles of watched servers: one for all, or one for each if they run different programs
 * or have ports that follow no rule.
 *
 * @param asked the server to which the user's examples go
 * @param ownPorts by server, its list of ports; empty if one list fits all
 */
record WatchedRoles(List<WatchedServer> servers, WatchedServer asked, List<String> ownPorts) {
  boolean isOneForAll() {
    return ownPorts.isEmpty() && servers.stream().allMatch(asked::hasProgramOf);
  }

  /**
   * @param commands by server; the last one is also that of all further servers
   */
  void describe(DescriptionText text, List<String> commands) {
    if (isOneForAll()) {
      text.line("roles: {server: {count: %d}}".formatted(servers.size()), "as many as were seen");
      return;
    }
    text.line("roles:", "one for each server, since they differ");
    List<String> ofClients = new ArrayList<>();
    for (int at = 0; at < servers.size(); at++) {
      String name = "server-" + (at + 1);
      text.line("  " + name + ":");
      text.line(
          "    command: "
              + DescriptionText.quoted(commands.get(Math.min(at, commands.size() - 1))));
      if (!ownPorts.isEmpty()) {
        text.line("    ports: " + ownPorts.get(at));
      } else if (at > 0) {
        text.line("    after: server-" + at);
      }
      if (asked.hasProgramOf(servers.get(at))) {
        ofClients.add(name);
      }
    }
    text.line(
        "clients: " + ofClients,
        ofClients.size() == servers.size()
            ? "all of them"
            : DescriptionText.OPEN
                + "do the other programs serve clients, too? Then add them here");
  }
}
