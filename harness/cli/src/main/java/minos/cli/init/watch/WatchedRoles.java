package minos.cli.init.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import minos.cli.init.project.DescriptionText;

/**
 * Writes the commands and roles of the servers that {@code minos init} watched. All servers share
 * one role, unless some are behind a router; then each program gets a role.
 *
 * @param exampleTargets the servers that receive the user's example requests
 */
record WatchedRoles(List<WatchedServer> servers, List<WatchedServer> exampleTargets) {
  boolean servesClients(WatchedServer server) {
    return exampleTargets.stream().anyMatch(server::runsSameProgramAs);
  }

  /**
   * Writes the commands and roles.
   *
   * @param commands the command of each server; the last also applies to all further servers
   * @param arePeers whether the servers share one list of members
   */
  void describe(DescriptionText text, List<String> commands, boolean arePeers) {
    if (arePeers || servers.stream().allMatch(this::servesClients)) {
      writeCommand(text, /* indent= */ "", commands);
      text.line("roles: {server: {count: %d}}".formatted(servers.size()), "as many as were seen");
      return;
    }
    text.line("roles:", "one for each program");
    List<String> clientRoles = new ArrayList<>();
    int roleNumber = 0;
    for (List<Integer> serverIndexes : groupByProgram()) {
      roleNumber++;
      text.line("  role-%d:\n    count: %d".formatted(roleNumber, serverIndexes.size()));
      writeCommand(
          text,
          /* indent= */ "    ",
          serverIndexes.stream().map(i -> commands.get(Math.min(i, commands.size() - 1))).toList());
      if (roleNumber > 1) {
        text.line("    after: role-" + (roleNumber - 1));
      }
      if (servesClients(servers.get(serverIndexes.getFirst()))) {
        clientRoles.add("role-" + roleNumber);
      }
    }
    text.line(
        "clients: " + clientRoles,
        DescriptionText.OPEN_QUESTION_PREFIX
            + "do the other roles serve clients, too? Then add them here");
  }

  /**
   * Groups the indexes of servers that run the same program. Only consecutive servers form a group,
   * so that every server keeps its number.
   */
  private List<List<Integer>> groupByProgram() {
    List<List<Integer>> roles = new ArrayList<>();
    for (int i = 0; i < servers.size(); i++) {
      if (i == 0 || !servers.get(i).runsSameProgramAs(servers.get(i - 1))) {
        roles.add(new ArrayList<>());
      }
      roles.getLast().add(i);
    }
    return roles;
  }

  private static void writeCommand(DescriptionText text, String indent, List<String> variants) {
    if (Set.copyOf(variants).size() == 1) {
      text.line(indent + "command: " + DescriptionText.quoted(variants.getFirst()));
    } else {
      text.line(
          indent + "command:",
          DescriptionText.OPEN_QUESTION_PREFIX
              + "do these also restart a server that has joined before?");
      variants.forEach(variant -> text.line(indent + "  - " + DescriptionText.quoted(variant)));
    }
  }
}
