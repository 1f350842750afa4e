package minos.app.init.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import minos.app.init.project.DescriptionText;

/**
 * Writes the commands and roles of watched servers: one role for all, or one for each program if
 * some stand behind a router.
 *
 * @param asked the servers to which the user's examples go
 */
record WatchedRoles(List<WatchedServer> servers, List<WatchedServer> asked) {
  boolean servesClients(WatchedServer server) {
    return asked.stream().anyMatch(server::hasProgramOf);
  }

  /**
   * @param commands by server; the last one is also that of all further servers
   * @param arePeers whether they have one list of members
   */
  void describe(DescriptionText text, List<String> commands, boolean arePeers) {
    if (arePeers || servers.stream().allMatch(this::servesClients)) {
      command(text, "", commands);
      text.line("roles: {server: {count: %d}}".formatted(servers.size()), "as many as were seen");
      return;
    }
    text.line("roles:", "one for each program");
    List<String> ofClients = new ArrayList<>();
    int number = 0;
    for (List<Integer> role : byProgram()) {
      text.line("  role-%d:\n    count: %d".formatted(++number, role.size()));
      command(
          text,
          "    ",
          role.stream().map(at -> commands.get(Math.min(at, commands.size() - 1))).toList());
      if (number > 1) {
        text.line("    after: role-" + (number - 1));
      }
      if (servesClients(servers.get(role.getFirst()))) {
        ofClients.add("role-" + number);
      }
    }
    text.line(
        "clients: " + ofClients,
        DescriptionText.OPEN + "do the other roles serve clients, too? Then add them here");
  }

  /** Only neighbours share a role, so that the servers keep their numbers. */
  private List<List<Integer>> byProgram() {
    List<List<Integer>> roles = new ArrayList<>();
    for (int at = 0; at < servers.size(); at++) {
      if (at == 0 || !servers.get(at).hasProgramOf(servers.get(at - 1))) {
        roles.add(new ArrayList<>());
      }
      roles.getLast().add(at);
    }
    return roles;
  }

  private static void command(DescriptionText text, String indent, List<String> forms) {
    if (Set.copyOf(forms).size() == 1) {
      text.line(indent + "command: " + DescriptionText.quoted(forms.getFirst()));
    } else {
      text.line(
          indent + "command:",
          DescriptionText.OPEN + "do these also restart a server that has joined before?");
      forms.forEach(form -> text.line(indent + "  - " + DescriptionText.quoted(form)));
    }
  }
}
