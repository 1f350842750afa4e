package minos.store.adapter;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import minos.cluster.FaultNotInjected;
import minos.host.Host;
import minos.host.cluster.ServerLocation;
import minos.store.description.StoreDescription;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.RequestResult;
import minos.store.request.RequestSender;
import minos.store.request.RequestTemplate;
import minos.store.request.StoreOperation;
import minos.store.world.StoreWorld;

/**
 * Asks the servers of a described store whether they serve and whether they lead. Its methods
 * block.
 */
record ServerProbe(StoreDescription store, StoreWorld.Started started, RequestSender sender) {
  /** A server that takes longer is down or paused. */
  private static final Duration PATIENCE = Duration.ofMillis(400);

  /** Time limit during the start, when answers may be slow. */
  private static final Duration START_PATIENCE = Duration.ofSeconds(2);

  /** The same for a command, which takes long to start on a machine that is starting a cluster. */
  private static final Duration START_COMMAND_PATIENCE = Duration.ofSeconds(30);

  private static final Duration HEALTH_LIMIT = Duration.ofSeconds(5);

  /** Whether a server serves now. */
  boolean serves(ServerLocation server) {
    return serves(server, call -> PATIENCE);
  }

  /** Whether a server has started; its first answer may be slow. */
  boolean hasStarted(ServerLocation server) {
    return serves(server, ServerProbe::startPatience);
  }

  /** Without the request {@code ready}, it must accept connections and pass its health check. */
  private boolean serves(ServerLocation server, Function<RequestDescription, Duration> patience) {
    return store
        .control()
        .ready()
        .map(call -> call.isOk(ask(call, server, patience.apply(call))))
        .orElseGet(() -> server.silentPorts().isEmpty() && isHealthy(server));
  }

  private boolean isHealthy(ServerLocation server) {
    List<String> check =
        store.compose().services().isEmpty()
            ? List.of()
            : store.compose().services().get(server.number() - 1).healthCheck();
    return check.isEmpty()
        || host(server)
            .map(host ->
                host.runBesideServer(HEALTH_LIMIT, check.toArray(String[]::new)).succeeded())
            .orElse(true);
  }

  /** Why a server has not started, with the place in the description to correct. */
  String whyNotStarted(ServerLocation server) {
    List<String> silent = server.silentPorts();
    if (silent.isEmpty()) {
      return "%s: %s accepts connections, but the request 'ready' does not succeed"
          .formatted(store.source().place("ready"), server.node());
    }
    return host(server).filter(host -> isLocal(host, inside(server))).isPresent()
        ? "%s: %s listens only at 127.0.0.1, which no other container reaches; let the server listen on 0.0.0.0 or {address}"
            .formatted(store.placeOfServer(), server.node())
        : "%s: nothing in %s listens on port %s; correct the port"
            .formatted(store.source().place("ports"), server.node(), silent.getFirst());
  }

  /** Asks process 1, since the script itself may have no place in the /proc of a container. */
  private static boolean isLocal(Host host, ServerLocation server) {
    try {
      String sockets = host.run("cat /proc/1/net/tcp*").output();
      return server.ports().values().stream()
          .map("0100007F:%04X 0+:0000 0A"::formatted)
          .anyMatch(listens -> Pattern.compile(listens).matcher(sockets).find());
    } catch (FaultNotInjected e) {
      return false;
    }
  }

  /** Sends the request {@code leads}; from its own host if a partition keeps Minos from it. */
  OptionalLong term(RequestDescription leads, ServerLocation server) {
    Optional<Host> cutOff =
        host(server).filter(host -> started.servers().keepsClientsFrom(server.node()));
    return leads.term(
        leads.request() instanceof RequestTemplate.Http request && cutOff.isPresent()
            ? new RequestFromHost(cutOff.get(), request).ask(inside(server))
            : ask(leads, server, startPatience(leads)));
  }

  /** Sends a request that changes nothing, so that the server does some work. */
  void sendAnyRequest(ServerLocation server) {
    Optional<RequestDescription> call =
        store
            .control()
            .ready()
            .or(() -> Optional.ofNullable(store.clients().calls().get(StoreOperation.READ)));
    call.ifPresent(it -> {
      Map<String, String> values = values(it.request(), server);
      values.put("key", "0");
      RequestResult ignored = sender.ask(it.request(), values, PATIENCE);
    });
  }

  private static Duration startPatience(RequestDescription call) {
    return call.request() instanceof RequestTemplate.Command
        ? START_COMMAND_PATIENCE
        : START_PATIENCE;
  }

  private RequestResult ask(RequestDescription call, ServerLocation server, Duration patience) {
    RequestTemplate request = call.request();
    return sender.ask(request, values(request, server), patience);
  }

  private Map<String, String> values(RequestTemplate request, ServerLocation server) {
    Map<String, String> values = Placeholders.ofClient(server, request.destination());
    values.put(Placeholders.MEMBERS, String.join(",", store.server().members(started.inside())));
    return values;
  }

  private Optional<Host> host(ServerLocation server) {
    return started.servers().host(server.node());
  }

  private ServerLocation inside(ServerLocation server) {
    return started.inside().get(server.number() - 1);
  }
}
