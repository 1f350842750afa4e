package minos.node.config;

import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.node.json.JsonReader.Located;

/**
 * Reads the configuration file that students' Raft clusters use. Servers are named by numbers, and
 * server N listens on port {@code startAddress} + N.
 *
 * <pre>
 * peersPid      names of all servers, such as "1,2,3"; --id selects this one
 * peersHandle   host of all servers; a leading "tcp://" and a trailing ":" are removed
 * startAddress  a server's port minus its number
 * timeOutMin    sets --election-timeout-ms, and --heartbeat-ms to a quarter (1 to 50 ms)
 * selfHandle, timeOutRand, startMsgId, bufSize   ignored
 * </pre>
 *
 * @param jsonFields the fields of the JSON object; each value is a {@link Located}, which also has
 *     its position in the file
 * @param id the value of {@code --id}
 */
record StudentClusterConfig(Path file, Map<?, ?> jsonFields, Optional<String> id) {
  private static final List<String> REQUIRED_KEYS =
      List.of("peersPid", "peersHandle", "startAddress");
  private static final List<String> IGNORED_KEYS =
      List.of("selfHandle", "startMsgId", "bufSize", "timeOutRand");
  private static final String TIMEOUT_KEY = "timeOutMin";

  static boolean isStudentFormat(Collection<?> keys) {
    return keys.contains("peersPid") || keys.contains("startAddress");
  }

  void addTo(ConfigFile config) {
    requireKnownKeys();
    Set<String> serverIds = serverIds();
    if (id.isEmpty()) {
      throw new IllegalArgumentException(
          "--id: is required with this configuration file: which of "
              + serverIds
              + " is this server?");
    }
    if (!serverIds.contains(id.get())) {
      throw invalid("peersPid", "must contain --id " + id.get());
    }
    String host = host();
    long basePort = longValue("startAddress");
    List<String> peers =
        serverIds.stream()
            .map(serverId -> serverId + "=" + host + ":" + (basePort + Long.parseLong(serverId)))
            .toList();
    config.set("--peers", String.join(",", peers), location("startAddress"));
    if (jsonFields.containsKey(TIMEOUT_KEY)) {
      long timeout = longValue(TIMEOUT_KEY);
      config.set("--election-timeout-ms", "" + timeout, location(TIMEOUT_KEY));
      int heartbeatMillis = Math.clamp(timeout / 4, 1, 50);
      config.set("--heartbeat-ms", "" + heartbeatMillis, location(TIMEOUT_KEY));
    }
    List<String> ignoredKeys = IGNORED_KEYS.stream().filter(jsonFields::containsKey).toList();
    if (!ignoredKeys.isEmpty()) {
      config.addNote(file + ": " + String.join(", ", ignoredKeys) + " are ignored (see --help)");
    }
  }

  private void requireKnownKeys() {
    for (Object key : jsonFields.keySet()) {
      boolean isKnown =
          REQUIRED_KEYS.contains(key) || IGNORED_KEYS.contains(key) || key.equals(TIMEOUT_KEY);
      if (!isKnown) {
        throw invalid((String) key, "unknown key; remove it");
      }
    }
    for (String key : REQUIRED_KEYS) {
      if (!jsonFields.containsKey(key)) {
        throw new IllegalArgumentException(file + ": \"" + key + "\" is missing");
      }
    }
  }

  private Set<String> serverIds() {
    Set<String> serverIds = new LinkedHashSet<>();
    for (String serverId : stringValue("peersPid").split(",", -1)) {
      if (!serverId.strip().matches("[0-9]{1,5}") || !serverIds.add(serverId.strip())) {
        throw invalid("peersPid", "expected distinct numbers such as \"1,2,3\"");
      }
    }
    return serverIds;
  }

  private String host() {
    String host = stringValue("peersHandle").replaceFirst("^[a-z]+://", "").replaceFirst(":$", "");
    if (!host.matches("[A-Za-z0-9.-]+")) {
      throw invalid(
          "peersHandle", "expected one host for all servers, such as \"tcp://127.0.0.1:\"");
    }
    return host;
  }

  private long longValue(String key) {
    String text = stringValue(key);
    if (!text.matches("[0-9]{1,9}")) {
      throw invalid(key, "'" + text + "' is not an integer");
    }
    return Long.parseLong(text);
  }

  private String stringValue(String key) {
    return field(key).value().toString();
  }

  private Located field(String key) {
    return (Located) Objects.requireNonNull(jsonFields.get(key));
  }

  private IllegalArgumentException invalid(String key, String why) {
    return new IllegalArgumentException(location(key) + ": " + why);
  }

  private String location(String key) {
    return ConfigFile.location(file, key, field(key));
  }
}
