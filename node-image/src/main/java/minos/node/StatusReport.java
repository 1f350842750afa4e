package minos.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import minos.node.admin.PrometheusText;
import minos.node.admin.ServerCounters;
import minos.node.config.ServerOptions;
import minos.node.json.JsonFormatter;
import minos.node.net.ConnectedClients;
import minos.node.net.OutboundPeerLink;
import minos.node.net.PeerLinks;
import minos.node.replica.Replica;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.Role;
import minos.wire.TrafficCounters;

/**
 * The server's status and metrics. They are computed on the event loop, so they double as a
 * liveness probe.
 */
record StatusReport(
    ServerOptions options,
    ReplicaLoop loop,
    PeerLinks peers,
    ServerCounters counters,
    TrafficCounters traffic,
    ConnectedClients clients) {
  /**
   * The status as JSON.
   *
   * @throws IllegalStateException if the loop does not answer within a second
   */
  String status() {
    return computeOnLoop(replica -> JsonFormatter.toJson(statusFields(replica)));
  }

  /**
   * The metrics in Prometheus' format.
   *
   * @throws IllegalStateException if the loop does not answer within a second
   */
  String metrics() {
    return computeOnLoop(this::formatMetrics);
  }

  private String computeOnLoop(Function<Replica, String> query) {
    CompletableFuture<String> result = new CompletableFuture<>();
    boolean accepted = loop.trySubmit(replica -> result.complete(query.apply(replica)));
    try {
      if (accepted) {
        return result.get(1, TimeUnit.SECONDS);
      }
    } catch (TimeoutException | ExecutionException e) {
      throw new IllegalStateException("the server does not answer within a second", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new IllegalStateException("the server is overloaded");
  }

  private Map<String, Object> statusFields(Replica replica) {
    RaftCore.Status raftStatus = replica.status();
    List<Map<String, Object>> peerStatuses = new ArrayList<>();
    peers
        .links()
        .forEach((peer, link) -> {
          Map<String, Object> peerStatus = new LinkedHashMap<>();
          peerStatus.put("id", peer);
          peerStatus.put("address", peers.addressOf(peer));
          peerStatus.put("connected", link.isConnected());
          peerStatuses.add(peerStatus);
        });
    Map<String, Object> status = new LinkedHashMap<>();
    status.put("id", raftStatus.self());
    status.put("term", raftStatus.term());
    status.put("role", raftStatus.role().name().toLowerCase(Locale.ROOT));
    status.put("leader", raftStatus.leader());
    status.put("commitIndex", raftStatus.commitIndex());
    status.put("appliedIndex", replica.appliedIndex());
    status.put("lastIndex", raftStatus.log().lastIndex());
    status.put("firstIndex", raftStatus.log().firstIndex());
    status.put("snapshotIndex", raftStatus.log().snapshotIndex());
    status.put("takesSnapshot", replica.isTakingSnapshot());
    status.put("voters", List.copyOf(raftStatus.membership().voters()));
    status.put("outgoing", List.copyOf(raftStatus.membership().outgoing()));
    status.put("learners", List.copyOf(raftStatus.membership().learners()));
    status.put("joint", raftStatus.membership().isJoint());
    status.put("peers", peerStatuses);
    status.put("flaws", options.raft().flaws());
    status.put("version", NodeMain.version());
    status.put("wallClockMillis", System.currentTimeMillis());
    status.put("pid", ProcessHandle.current().pid());
    return status;
  }

  private String formatMetrics(Replica replica) {
    RaftCore.Status raftStatus = replica.status();
    Collection<OutboundPeerLink> links = peers.links().values();
    long connectedPeers = links.stream().filter(OutboundPeerLink::isConnected).count();
    long waitingFrames = links.stream().mapToLong(OutboundPeerLink::queueSize).sum();
    long droppedFrames = links.stream().mapToLong(OutboundPeerLink::droppedCount).sum();
    PrometheusText metrics =
        new PrometheusText()
            .labelled(
                "info",
                "gauge",
                "Always 1; the labels identify the server.",
                Map.of(identityLabels(raftStatus.self()), 1L))
            .labelled(
                "role",
                "gauge",
                "1 for the current role, 0 for the others.",
                roleGauges(raftStatus.role()))
            .gauge("term", "Current Raft term.", raftStatus.term())
            .gauge(
                "commit_index", "Index of the last committed log entry.", raftStatus.commitIndex())
            .gauge("applied_index", "Index of the last applied log entry.", replica.appliedIndex())
            .gauge("last_index", "Index of the last log entry.", raftStatus.log().lastIndex())
            .gauge("first_index", "Index of the first log entry.", raftStatus.log().firstIndex())
            .gauge("sessions", "Client sessions.", replica.sessionCount())
            .gauge(
                "questions",
                "Client requests without a response yet.",
                replica.pendingRequestCount())
            .gauge("loop_tasks", "Tasks that wait for the event loop.", loop.waitingTaskCount())
            .gauge("loop_bytes", "Memory used by these tasks.", loop.waitingBytes())
            .gauge(
                "disk_bytes",
                "Bytes that wait to become durable.",
                loop.diskThread().backlogBytes())
            .gauge("peers_connected", "Peers that answer pings.", connectedPeers)
            .gauge("peer_frames_waiting", "Messages to peers that wait to be sent.", waitingFrames)
            .counter(
                "peer_frames_dropped_total",
                "Messages to peers dropped because a queue was full.",
                droppedFrames)
            .gauge("clients_connected", "Connected clients.", clients.count())
            .gauge(
                "client_bytes",
                "Memory used by requests and responses of clients.",
                clients.reservedBytes())
            .counter("sent_bytes_total", "Bytes sent to peers and clients.", traffic.sent().sum())
            .counter(
                "received_bytes_total",
                "Bytes received from peers and clients.",
                traffic.received().sum());
    counters.addTo(metrics);
    return metrics.toString();
  }

  private static String identityLabels(NodeId self) {
    return PrometheusText.label("id", self.name())
        + ","
        + PrometheusText.label("version", NodeMain.version());
  }

  private static Map<String, Long> roleGauges(Role currentRole) {
    Map<String, Long> roles = new LinkedHashMap<>();
    for (Role role : Role.values()) {
      String name = role.name().toLowerCase(Locale.ROOT);
      roles.put(PrometheusText.label("role", name), role == currentRole ? 1L : 0L);
    }
    return roles;
  }
}
