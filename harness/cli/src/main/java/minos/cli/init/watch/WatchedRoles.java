package minos.cli.init.watch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import minos.cli.init.project.DescriptionText;
import minos.local.ShellText;

/**
 * Sorts the servers that {@code minos init} watched into roles: the replicas that clients talk to,
 * servers of other kinds, and helpers.
 *
 * @param servers in the order in which they started
 * @param exampleTargets the servers that receive the user's example requests
 */
record WatchedRoles(List<WatchedServer> servers, List<WatchedServer> exampleTargets) {
  /** Servers of one kind, in the order in which they started. */
  record Role(String name, List<WatchedServer> servers, boolean isHelper) {}

  /** The roles in the order of the description. Helpers come last, so that replica 1 stays n1. */
  List<Role> roles() {
    List<WatchedServer> targetsPeers =
        servers.stream()
            .filter(it ->
                !isHelper(it) && it.ports().size() == exampleTargets.getFirst().ports().size())
            .toList();
    boolean areOneRole =
        targetsPeers.stream().allMatch(this::isLikeTarget) || shareMemberList(targetsPeers);
    Map<WatchedServer, List<WatchedServer>> groupsByFirst = new LinkedHashMap<>();
    for (WatchedServer server : servers.stream().filter(it -> !isHelper(it)).toList()) {
      WatchedServer first =
          areOneRole && targetsPeers.contains(server)
              ? targetsPeers.getFirst()
              : groupsByFirst.keySet().stream().filter(server::isLike).findFirst().orElse(server);
      groupsByFirst.computeIfAbsent(first, any -> new ArrayList<>()).add(server);
    }
    List<Role> roles = new ArrayList<>();
    for (List<WatchedServer> group : groupsByFirst.values()) {
      String name = groupsByFirst.size() == 1 ? "server" : "role-" + (roles.size() + 1);
      roles.add(new Role(name, group, /* isHelper= */ false));
    }
    for (WatchedServer helper : servers.stream().filter(this::isHelper).toList()) {
      int number = roles.size() - groupsByFirst.size() + 1;
      roles.add(
          new Role(
              number == 1 ? "helper" : "helper-" + number, List.of(helper), /* isHelper= */ true));
    }
    return roles;
  }

  /**
   * A helper, such as a key service, knows no other server, but all replicas connect to it. So does
   * a primary with its replicas, but those do not talk to each other. So may a replica that the
   * others found at run time, but its port is not in their settings.
   */
  private boolean isHelper(WatchedServer server) {
    List<WatchedServer> replicas =
        servers.stream().filter(it -> !it.equals(server) && isLikeTarget(it)).toList();
    boolean isOnlyUsed =
        !exampleTargets.contains(server)
            && servers.stream().noneMatch(it -> server.hasConnectedTo(it) || server.knowsOf(it))
            && replicas.size() > 1
            && replicas.stream().allMatch(it -> it.hasConnectedTo(server));
    return isOnlyUsed
        && (isLikeTarget(server)
            ? replicas.stream().anyMatch(it -> replicas.stream().anyMatch(it::hasConnectedTo))
                && replicas.stream().allMatch(it -> it.knowsOf(server))
            : servers.stream().filter(server::isLike).count() == 1);
  }

  private boolean isLikeTarget(WatchedServer server) {
    return exampleTargets.stream().anyMatch(server::isLike);
  }

  private static boolean shareMemberList(List<WatchedServer> peers) {
    PlaceholderFinder finder =
        new PlaceholderFinder(
            WatchedPorts.of(peers, /* clientIndex= */ 0, /* firstServer= */ 0).byServer());
    List<String> unused =
        finder.generalize(
            peers.stream()
                .map(it ->
                    ShellText.quoteAll(it.variables()) + " " + ShellText.quoteAll(it.commandLine()))
                .toList(),
            /* mayRename= */ true);
    return finder.memberTemplate().isPresent();
  }

  boolean servesClients(WatchedServer server) {
    return isLikeTarget(server) && !isHelper(server);
  }

  Role roleOf(WatchedServer server) {
    return roles().stream().filter(it -> it.servers().contains(server)).findFirst().orElseThrow();
  }

  /** The roles in the order in which their first servers started. */
  List<Role> inStartOrder() {
    return roles().stream()
        .sorted(Comparator.comparingInt(it -> servers.indexOf(it.servers().getFirst())))
        .toList();
  }

  /**
   * Writes the roles.
   *
   * @param serverKeys the lines that start the servers of a role
   */
  void describe(DescriptionText text, Function<Role, String> serverKeys) {
    List<Role> roles = roles();
    if (roles.size() == 1) {
      text.line("roles: {server: {count: %d}}".formatted(servers.size()), "as many as were seen");
      text.line(serverKeys.apply(roles.getFirst()).stripTrailing());
      return;
    }
    text.line("roles:");
    for (Role role : roles) {
      text.line("  %s:\n    count: %d".formatted(role.name(), role.servers().size()));
      if (role.isHelper()) {
        text.line("    faults: none", "the replicas use it, but it is none of them");
      }
      List<String> earlierRoles =
          inStartOrder().stream().takeWhile(it -> !it.equals(role)).map(Role::name).toList();
      if (!earlierRoles.isEmpty()) {
        text.line("    after: " + earlierRoles);
      }
      text.line(serverKeys.apply(role).indent(4).stripTrailing());
    }
    if (roles.stream().filter(it -> !it.isHelper()).count() > 1) {
      text.line(
          "clients: "
              + roles.stream()
                  .filter(it -> it.servers().stream().anyMatch(this::servesClients))
                  .map(Role::name)
                  .toList(),
          DescriptionText.OPEN_QUESTION_PREFIX
              + "do the other roles serve clients, too? Then add them here");
    }
  }
}
