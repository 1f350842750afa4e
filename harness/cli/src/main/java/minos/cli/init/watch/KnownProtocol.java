package minos.cli.init.watch;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cli.init.project.DescriptionDraft;
import minos.cli.init.project.DescriptionText;
import minos.text.Base64Text;

/** The protocols with a built-in client. Each is detected by its response to a probe message. */
enum KnownProtocol {
  /** Probed with PING. A reply starts with + or $, and an error with -. */
  REDIS("*1\r\n$4\r\nPING\r\n", "[+$-].*", "6379"),
  /** Not probed with {@code /version}, which etcd's peer port would answer, too. */
  ETCD(
      "POST /v3/maintenance/status HTTP/1.0\r\nContent-Length: 2\r\n\r\n{}",
      ".*(cluster_id|etcdserver).*",
      "2379"),
  /** Probed with an SSLRequest, which the server answers with S or N. */
  POSTGRESQL("\0\0\0\b\4\322\26/", "[SN]", "5432"),
  /** The server speaks first, and names its login plugin, such as {@code mysql_native_password}. */
  MYSQL("", ".*_password.*", "3306");

  private static final int TIMEOUT_MILLIS = 1_000;

  private final String probeMessage;
  private final String answerRegex;
  private final String defaultPort;

  KnownProtocol(String probeMessage, String answerRegex, String defaultPort) {
    this.probeMessage = probeMessage;
    this.answerRegex = answerRegex;
    this.defaultPort = defaultPort;
  }

  static Optional<KnownProtocol> detectAt(int port) {
    return Stream.of(values())
        .filter(it -> exchange(port, it.probeMessage).matches("(?s)" + it.answerRegex))
        .findFirst();
  }

  /**
   * Adds the client to the description. For Redis and etcd, which need no login, also writes a key,
   * so that the servers' syncs reveal their write-ahead logs.
   */
  void addClientAndWriteKey(DescriptionText text, WatchedCluster cluster, List<Integer> ports) {
    text.line("client: " + DescriptionDraft.CLIENTS_BY_PORT.get(defaultPort));
    if (this == REDIS) {
      text.line("operations: [read, write]", "remove this line if the store has scripts and lists");
    }
    if (this == REDIS || this == ETCD) {
      cluster.clearStartupSyncs();
      ports.forEach(port -> exchange(port, writeRequest()));
    }
  }

  /** A write for Redis (SET) or etcd (put), with the same text as key and as value. */
  private String writeRequest() {
    String value = RequestProbe.PROBE_VALUE;
    String json = "{\"key\":\"%1$s\",\"value\":\"%1$s\"}".formatted(Base64Text.encode(value));
    return this == REDIS
        ? "*3\r\n$3\r\nSET\r\n" + ("$" + value.length() + "\r\n" + value + "\r\n").repeat(2)
        : "POST /v3/kv/put HTTP/1.0\r\nContent-Length: " + json.length() + "\r\n\r\n" + json;
  }

  private static String exchange(int port, String request) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
      byte[] bytes = new byte[1 << 10];
      int length = Math.max(0, socket.getInputStream().read(bytes));
      return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return ""; // The server expects another protocol.
    }
  }
}
