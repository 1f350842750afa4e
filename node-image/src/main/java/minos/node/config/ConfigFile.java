package minos.node.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import minos.node.json.JsonReader;
import minos.node.json.JsonReader.Literal;
import minos.node.json.JsonReader.Located;

/**
 * Reads options from a JSON file. Its keys are the flag names without {@code --}. Also accepts the
 * format of students' Raft clusters, see {@link StudentClusterConfig}.
 */
final class ConfigFile {
  private final Map<String, String> options = new LinkedHashMap<>();

  /** For each option that this file supplies, its location in the file. */
  private final Map<String, String> locationByFlag = new HashMap<>();

  private final List<String> notes = new ArrayList<>();

  private ConfigFile() {}

  /**
   * Reads a configuration file.
   *
   * @param knownFlags all valid flags
   * @param id this server's name, if given on the command line
   * @throws IllegalArgumentException with a one-line message naming the file, line, key and fix
   */
  static ConfigFile read(Path file, Set<String> knownFlags, Optional<String> id) {
    Located root = JsonReader.read(file.toString(), content(file));
    if (!(root.value() instanceof Map<?, ?> jsonFields)) {
      throw new IllegalArgumentException(file + ":" + root.line() + ": expected an object");
    }
    ConfigFile config = new ConfigFile();
    if (StudentClusterConfig.isStudentFormat(jsonFields.keySet())) {
      new StudentClusterConfig(file, jsonFields, id).addTo(config);
    } else {
      jsonFields.forEach(
          (key, value) -> config.add(file, knownFlags, (String) key, (Located) value));
    }
    return config;
  }

  private static String content(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "--config " + file + ": cannot be read as text: " + e.getMessage(), e);
    }
  }

  private void add(Path file, Set<String> knownFlags, String key, Located value) {
    String option = "--" + key;
    if (!knownFlags.contains(option) || option.equals("--config")) {
      Set<String> keys = new TreeSet<>();
      knownFlags.stream()
          .filter(flag -> !flag.equals("--config"))
          .forEach(flag -> keys.add(flag.substring("--".length())));
      throw new IllegalArgumentException(
          file + ":" + value.line() + ": unknown key \"" + key + "\"; expected one of " + keys);
    }
    set(option, flagValue(file, key, value), location(file, key, value));
  }

  /**
   * Sets an option.
   *
   * @param origin where the value came from, for error messages
   */
  void set(String option, String text, String origin) {
    options.put(option, text);
    locationByFlag.put(option, origin);
  }

  /** Adds a notice to log at startup. */
  void addNote(String line) {
    notes.add(line);
  }

  /** Formats {@code file:line: "key"} for messages. */
  static String location(Path file, Object key, Located value) {
    return file + ":" + value.line() + ": \"" + key + "\"";
  }

  private static String flagValue(Path file, String key, Located value) {
    return switch (value.value()) {
      case String text -> text;
      case Literal literal when !literal.text().equals("null") -> literal.text();
      case Map<?, ?> jsonFields when key.equals("peers") -> formatPeers(file, jsonFields);
      default ->
          throw new IllegalArgumentException(
              location(file, key, value)
                  + ": expected "
                  + (key.equals("peers")
                      ? "{\"NAME\": \"HOST:PORT\", ...}"
                      : "a string or number"));
    };
  }

  private static String formatPeers(Path file, Map<?, ?> jsonFields) {
    List<String> peers = new ArrayList<>();
    jsonFields.forEach((name, address) -> {
      if (!(((Located) address).value() instanceof String text)) {
        throw new IllegalArgumentException(
            location(file, name, (Located) address) + ": expected \"HOST:PORT\"");
      }
      peers.add(name + "=" + text);
    });
    return String.join(",", peers);
  }

  /**
   * Adds the options that are not on the command line. Forgets the locations of those that are, so
   * that their errors do not point to this file.
   */
  void addTo(Map<String, List<String>> valuesByFlag) {
    locationByFlag.keySet().removeAll(valuesByFlag.keySet());
    options.forEach((option, text) -> valuesByFlag.putIfAbsent(option, List.of(text)));
  }

  List<String> notes() {
    return notes;
  }

  /**
   * If the bad value came from this file, replaces the flag in the error message with file, line
   * and key.
   */
  IllegalArgumentException withFileLocation(IllegalArgumentException error) {
    String message = String.valueOf(error.getMessage());
    // A message starts with its flag, as in "--segment 5: must be 64k to 1g".
    String option = message.split("[ :]", 2)[0];
    String origin = locationByFlag.get(option);
    return origin == null
        ? error
        : new IllegalArgumentException(origin + message.substring(option.length()), error);
  }

  /**
   * Reads the configuration file that students' Raft clusters use. Servers are named by numbers,
   * and server N listens on port {@code startAddress} + N.
   *
   * <pre>
   * peersPid      names of all servers, such as "1,2,3"; --id selects this one
   * peersHandle   host of all servers; a leading "tcp://" and a trailing ":" are removed
   * startAddress  a server's port minus its number
   * timeOutMin    sets --election-timeout-ms, and --heartbeat-ms to a quarter (1 to 50 ms)
   * selfHandle, timeOutRand, startMsgId, bufSize   ignored
   * </pre>
   *
   * @param jsonFields the fields of the JSON object; each value is a {@link Located}, which also
   *     has its position in the file
   * @param id the value of {@code --id}
   */
  private record StudentClusterConfig(Path file, Map<?, ?> jsonFields, Optional<String> id) {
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
      String host =
          stringValue("peersHandle").replaceFirst("^[a-z]+://", "").replaceFirst(":$", "");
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
}
