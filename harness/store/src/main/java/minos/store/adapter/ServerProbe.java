package minos.store.adapter;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.NodeRole;
import minos.host.Host;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.Servers;
import minos.host.net.HostHttp;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.RoleDescription;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.RequestResult;
import minos.store.request.RequestSender;
import minos.store.request.RequestTemplate;

/** Blocking readiness and leadership checks for the servers of a store description. */
record ServerProbe(ClusterPlaceholders placeholders, Servers servers, RequestSender sender) {
  /** A server that takes longer is down or paused. */
  private static final Duration ANSWER_TIMEOUT = Duration.ofMillis(400);

  /** Time limit during the start, when answers may be slow. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(2);

  /** The startup timeout for shell commands, which launch slowly on a busy machine. */
  private static final Duration START_COMMAND_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration HEALTH_CHECK_TIMEOUT = Duration.ofSeconds(30);

  private static final String SPARE_KEY = "3000000";

  boolean isServing(String node) {
    return isServing(node, call -> ANSWER_TIMEOUT);
  }

  /** Whether a server has started; its first answer may be slow. */
  boolean hasStarted(String node) {
    return isFinishedHelper(node)
        || (!role(node).startup().isOneOffJob() && isServing(node, ServerProbe::startTimeout));
  }

  /** Whether a server meets the condition that {@code depends_on} in a compose file waits for. */
  boolean isHealthy(String node) {
    return isFinishedHelper(node)
        || (!role(node).startup().isOneOffJob() && passesHealthCheck(node));
  }

  /**
   * Whether the node is a helper (a service that faults never hit) and has exited for good, as a
   * one-off job does.
   */
  private boolean isFinishedHelper(String node) {
    try {
      return isHelper(node) && servers.node(node).state() == Node.State.LOST;
    } catch (FaultNotInjected e) {
      return false;
    }
  }

  /**
   * Whether the {@code ready} request succeeds. If the description has none, the server must accept
   * connections and pass its health check.
   */
  private boolean isServing(String node, Function<RequestDescription, Duration> timeout) {
    return role(node)
        .requests()
        .readyCheck()
        .map(call -> call.isOk(send(call, node, timeout.apply(call))))
        .orElseGet(() -> closedPorts(node).isEmpty() && passesHealthCheck(node));
  }

  /**
   * Returns the ports that refuse connections. For a helper service, ignores the ports of the
   * compose file unless the description has {@code ports}.
   */
  private List<String> closedPorts(String node) {
    boolean isHelperWithoutOwnPorts = isHelper(node) && role(node).yaml().node("ports").isEmpty();
    return isHelperWithoutOwnPorts
        ? List.of()
        : servers.closedPorts(placeholders.asSeenByPeers(node), placeholders.asSeenFromMinos(node));
  }

  private boolean passesHealthCheck(String node) {
    List<String> check =
        role(node).service(node).map(it -> it.startup().healthCheck()).orElse(List.of());
    return check.isEmpty()
        || servers
            .host(node)
            .map(host ->
                host.runInServerEnv(HEALTH_CHECK_TIMEOUT, check.toArray(String[]::new)).succeeded())
            .orElse(true);
  }

  /** Explains why a server has not started, pointing to the line of the description to fix. */
  String whyNotStarted(String node) {
    RoleDescription role = role(node);
    if (role.startup().isOneOffJob()) {
      return "%s: %s has not finished".formatted(role.serverSourceLine(node), node);
    }
    List<String> closed = closedPorts(node);
    if (!closed.isEmpty() && role.startup().attached().isPresent()) {
      return "%s: %s accepts no connection at port %s; start it, or correct its address"
          .formatted(
              role.sourceLine("attach"),
              placeholders.asSeenByPeers(node).address(),
              closed.getFirst());
    }
    if (closed.isEmpty()) {
      return role.requests()
          .readyCheck()
          .map(ready -> whyNotReady(ready, node))
          .orElseGet(() ->
              "%s: the health check of %s does not succeed"
                  .formatted(role.serverSourceLine(node), node));
    }
    Optional<Host> host = servers.host(node);
    return host.isPresent() && listensOnLoopback(host.get(), placeholders.asSeenByPeers(node))
        ? "%s: %s listens only at 127.0.0.1, which no other node reaches; let the server listen on 0.0.0.0 or {address}"
            .formatted(role.serverSourceLine(node), node)
        : "%s: nothing in %s listens on port %s; correct the port"
            .formatted(role.sourceLine("ports"), node, closed.getFirst());
  }

  /**
   * Sends the {@code ready} request once more, since the answer often names the cause while the
   * server logs nothing.
   */
  private String whyNotReady(RequestDescription ready, String node) {
    RequestResult result = send(ready, node, startTimeout(ready));
    String detail = ready.isOk(result) ? "in time" : "(" + result.describe() + ")";
    return "%s: %s accepts connections, but the request 'ready' does not succeed %s"
        .formatted(role(node).sourceLine("ready"), node, detail);
  }

  /**
   * Whether the server listens on 127.0.0.1. Reads the sockets of process 1, since the {@code cat}
   * command may have no entry of its own in the container's /proc.
   */
  private static boolean listensOnLoopback(Host host, ServerLocation server) {
    try {
      String sockets = host.run("cat /proc/1/net/tcp*").output();
      // In hex: the local address 127.0.0.1 and port, no remote address, and the state LISTEN.
      return server.ports().values().stream()
          .map("0100007F:%04X 0+:0000 0A"::formatted)
          .anyMatch(socketRegex -> Pattern.compile(socketRegex).matcher(sockets).find());
    } catch (FaultNotInjected e) {
      return false;
    }
  }

  LeaderWatch.LeaderQuery leaderQuery(RequestDescription leads) {
    // A server may be asked a hundred times a second.
    Map<String, Map<String, String>> valuesByNode = new ConcurrentHashMap<>();
    return node ->
        leaderTerm(
            leads, node, valuesByNode.computeIfAbsent(node, it -> values(leads.request(), it)));
  }

  /**
   * Returns the term in which a server leads, or empty if it does not lead. Asks with the
   * description's {@code leads} request. If Minos is partitioned from the server, sends the request
   * from the server's own host.
   */
  private OptionalLong leaderTerm(
      RequestDescription leaderQuery, String node, Map<String, String> values) {
    Optional<Host> host = servers.host(node);
    boolean isPartitioned = host.isPresent() && servers.keepsClientsFrom(node);
    RequestResult result =
        isPartitioned && leaderQuery.request() instanceof RequestTemplate.Http request
            ? sendFrom(host.get(), request, placeholders.asSeenByPeers(node))
            : sender.sendOnce(leaderQuery.request(), values, startTimeout(leaderQuery));
    return leaderQuery.leaderTerm(result);
  }

  /**
   * Sends an HTTP request from the given host.
   *
   * @param server the server with the name and ports that other servers use for it
   */
  private static RequestResult sendFrom(
      Host host, RequestTemplate.Http request, ServerLocation server) {
    Map<String, String> values = Placeholders.values(server);
    URI uri = URI.create(request.url().fill(values));
    String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
    String body = request.body().map(text -> text.fill(values)).orElse("");
    try {
      HostHttp.Response answer =
          new HostHttp(host, uri.getPort())
              .send(
                  request.method(),
                  uri.getRawPath() + query,
                  RequestSender.filledHeaders(request.headersForBody(body), values),
                  body,
                  ANSWER_TIMEOUT);
      return new RequestResult.Answer(answer.status(), answer.body(), /* errors= */ "")
          .from(server.node());
    } catch (FaultNotInjected e) {
      return new RequestResult.NoAnswer(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Sends a request that changes nothing, to warm up a client or to keep the server active while a
   * clock fault is verified.
   */
  void sendNoOpRequest(String node) {
    RequestDescription call = role(node).requests().readyCheck().orElse(null);
    // Without a 'ready' request, read key 0. But not in an attached (already running) store,
    // where that key may hold real data.
    boolean mayRead =
        role(node).nodeRole().servesClients() && placeholders.store().attachment().isEmpty();
    if (call == null && mayRead) {
      call = placeholders.store().clients().requests().get("read");
    }
    if (call != null) {
      sendAndForget(call, node, Map.of("key", "0", "value", "null", Placeholders.REQUEST_ID, "-1"));
    }
  }

  /** Writes a key that neither a workload nor the ballast uses. */
  void sendSpareWrite(String node) {
    RequestDescription call = placeholders.store().clients().requests().get("write");
    if (call != null && role(node).nodeRole().servesClients()) {
      sendAndForget(
          call, node, Map.of("key", SPARE_KEY, "value", "1", Placeholders.REQUEST_ID, "-2"));
    }
  }

  private void sendAndForget(RequestDescription call, String node, Map<String, String> operation) {
    Map<String, String> values = values(call.request(), node);
    values.putAll(operation);
    RequestResult ignored = sender.sendOnce(call.request(), values, ANSWER_TIMEOUT);
  }

  static Duration startTimeout(RequestDescription call) {
    return call.request() instanceof RequestTemplate.Command
        ? START_COMMAND_TIMEOUT
        : START_TIMEOUT;
  }

  RequestResult send(RequestDescription call, String node, Duration timeout) {
    return sender.sendOnce(call.request(), values(call.request(), node), timeout);
  }

  private Map<String, String> values(RequestTemplate request, String node) {
    return placeholders.valuesForClient(node, request.destination()).asStrings();
  }

  private boolean isHelper(String node) {
    return role(node).nodeRole().use() == NodeRole.Use.HELPER;
  }

  private RoleDescription role(String node) {
    return placeholders.store().roleOf(node);
  }
}
