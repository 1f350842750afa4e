package minos.cli.init.watch;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.cli.init.project.DescriptionDraft;
import minos.cli.init.project.DescriptionText;
import minos.json.JsonTrees;
import minos.store.http.TlsSettings;
import minos.store.request.RequestSender;
import minos.text.Base64Text;

/**
 * How clients talk to the servers that {@code minos init} watches: with the user's example
 * requests, or with a built-in protocol.
 *
 * @param examples a write, a read and perhaps a cas, or empty
 * @param port the client port of one server
 * @param needsFixedPorts whether the client has hard-coded ports (its command names no server)
 */
record WatchedClients(
    List<ExampleRequest> examples,
    Optional<KnownProtocol> protocol,
    int port,
    boolean needsFixedPorts) {

  static WatchedClients detect(List<ExampleRequest> examples, List<WatchedServer> servers) {
    List<Integer> listeningPorts = servers.getFirst().ports();
    if (!examples.isEmpty()) {
      OptionalInt examplePort =
          examples
              .getFirst()
              .findPort(servers.stream().flatMap(it -> it.ports().stream()).toList());
      return new WatchedClients(
          examples,
          /* protocol= */ Optional.empty(),
          examplePort.orElse(listeningPorts.getFirst()),
          /* needsFixedPorts= */ examplePort.isEmpty());
    }
    for (int port : listeningPorts) {
      Optional<KnownProtocol> protocol = KnownProtocol.detectAt(port);
      if (protocol.isPresent()) {
        return new WatchedClients(examples, protocol, port, /* needsFixedPorts= */ false);
      }
    }
    return new WatchedClients(
        examples, Optional.empty(), listeningPorts.getFirst(), /* needsFixedPorts= */ false);
  }

  /** Whether the example write or read goes to this server. */
  boolean sendsTo(WatchedServer server) {
    return IntStream.concat(
            IntStream.of(port),
            examples.stream().flatMapToInt(it -> it.findPort(server.ports()).stream()))
        .anyMatch(server.ports()::contains);
  }

  /**
   * Writes a few keys to see how the store answers, and returns the clients' part of the store
   * description.
   *
   * @param ports the client ports of all servers
   */
  String probeAndDescribe(Path project, WatchedCluster cluster, List<Integer> ports)
      throws BadArguments {
    DescriptionText text = new DescriptionText();
    if (examples.isEmpty()) {
      protocol.ifPresentOrElse(
          it -> it.addClientAndWriteKey(text, cluster, ports),
          () -> DescriptionDraft.writeExampleRequests(text));
      return text.toString();
    }
    List<String> protoFiles =
        examples.stream()
            .flatMap(it ->
                it instanceof GrpcurlCommand call ? call.protoFiles().stream() : Stream.empty())
            .distinct()
            .toList();
    if (!protoFiles.isEmpty()) {
      text.line("proto: " + JsonTrees.toTree(protoFiles));
    }
    if (needsFixedPorts) {
      text.question(
          "",
          "can the client be told its server? Without {address}:{client} in its command, some"
              + " nodes may never be asked");
    }
    Optional<TlsSettings> tls = Optional.empty();
    if (examples.stream().anyMatch(it -> it instanceof CurlCommand curl && curl.isHttps())) {
      text.line("tls: {ca: any}", "accepts any certificate, like curl -k");
      tls = Optional.of(TlsSettings.acceptingAnyCertificate());
    }
    cluster.clearStartupSyncs();
    try (RequestSender sender = new RequestSender(project, tls)) {
      new RequestProbe(sender, ports, examples.getFirst(), examples.get(1))
          .probeAndDescribe(text, examples.stream().skip(2).findFirst());
    }
    return text.toString();
  }

  /** The protocols with a built-in client. Each is detected by its response to a probe message. */
  private enum KnownProtocol {
    /** Probed with PING. A reply starts with + or $, and an error with -. */
    REDIS("*1\r\n$4\r\nPING\r\n", "[+$-].*", "6379"),
    /** Not probed with {@code /version}, which etcd's peer port would answer, too. */
    ETCD(
        "POST /v3/maintenance/status HTTP/1.0\r\nContent-Length: 2\r\n\r\n{}",
        ".*(cluster_id|etcdserver).*",
        "2379"),
    /** Probed with an SSLRequest, which the server answers with S or N. */
    POSTGRESQL("\0\0\0\b\4\322\26/", "[SN]", "5432"),
    /**
     * The server speaks first, and names its login plugin, such as {@code mysql_native_password}.
     */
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
     * Adds the client to the description. For Redis and etcd, which need no login, also writes a
     * key, so that the servers' syncs reveal their write-ahead logs.
     */
    void addClientAndWriteKey(DescriptionText text, WatchedCluster cluster, List<Integer> ports) {
      text.line("client: " + DescriptionDraft.CLIENTS_BY_PORT.get(defaultPort));
      if (this == REDIS) {
        text.line(
            "operations: [read, write]", "remove this line if the store has scripts and lists");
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
}
