package minos.app.init.project;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The purpose of a server's setting, guessed from its name, with the placeholder for its value. */
enum SettingPurpose {
  CLIENT_PORT("{client}"),
  PEER_PORT("{peer}"),
  OTHERS("{others}"),
  MEMBERS("{members}"),
  DATA("{data}"),
  ID("{id}"),
  LISTEN_ADDRESS("{address}:{client}");

  private static final Set<String> BETWEEN_SERVERS =
      Set.of("peer", "raft", "cluster", "gossip", "internal", "replication", "election");
  private static final Set<String> OTHER_PORTS =
      Set.of(
          "metrics", "admin", "debug", "pprof", "prometheus", "db", "redis", "postgres", "mysql");
  private static final Set<String> PEERS =
      Set.of("peers", "others", "seeds", "join", "neighbors", "neighbours");
  private static final Set<String> SERVERS = Set.of("members", "nodes", "servers", "cluster");
  private static final Set<String> FOLDERS =
      Set.of("data", "dir", "datadir", "path", "folder", "directory", "storage", "store");
  private static final Set<String> FOLDER = Set.of("dir", "directory", "folder");
  private static final Set<String> IDENTITY =
      Set.of("id", "name", "node", "server", "replica", "my", "nodeid", "myid");
  private static final Set<String> ADDRESS =
      Set.of("listen", "addr", "address", "http", "client", "server");

  private final String placeholder;

  SettingPurpose(String placeholder) {
    this.placeholder = placeholder;
  }

  String placeholder() {
    return placeholder;
  }

  /**
   * @param setting such as {@code PEER_PORT} or {@code --data-dir}
   */
  static Optional<SettingPurpose> of(String setting) {
    List<String> all = Arrays.asList(setting.toLowerCase(Locale.ROOT).split("[-_.]+", -1));
    Set<String> words = new LinkedHashSet<>(all);
    words.remove("");
    if (words.isEmpty()) {
      return Optional.empty();
    }
    String last = all.getLast();
    if (last.equals("port")) {
      return port(words);
    }
    if (PEERS.contains(last)) {
      return Optional.of(OTHERS);
    }
    if (SERVERS.contains(last)) {
      return Optional.of(MEMBERS);
    }
    if (FOLDER.contains(String.join("", words))
        || words.contains("data")
        || words.contains("datadir")) {
      return FOLDERS.containsAll(words) ? Optional.of(DATA) : Optional.empty();
    }
    if (IDENTITY.containsAll(words) && !words.equals(Set.of("server"))) {
      return Optional.of(ID);
    }
    return ADDRESS.containsAll(words) && !last.equals("http") && !last.equals("server")
        ? Optional.of(LISTEN_ADDRESS)
        : Optional.empty();
  }

  private static Optional<SettingPurpose> port(Set<String> words) {
    if (words.stream().anyMatch(BETWEEN_SERVERS::contains)) {
      return Optional.of(PEER_PORT);
    }
    return words.stream().anyMatch(OTHER_PORTS::contains)
        ? Optional.empty()
        : Optional.of(CLIENT_PORT);
  }
}
