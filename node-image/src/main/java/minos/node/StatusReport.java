package minos.node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import minos.node.config.ServerOptions;
import minos.node.json.JsonFormatter;
import minos.node.net.PeerLinks;
import minos.node.replica.Replica;
import minos.raft.RaftCore;

/**
 * The server's status and metrics. They come from the loop, so an answer proves that the loop runs.
 */
record StatusReport(
    ServerOptions options, ReplicaLoop loop, PeerLinks peers, ServerMetrics serverMetrics) {
  /**
   * The status as JSON.
   *
   * @throws IllegalStateException if the loop does not answer within a second
   */
  String status() {
    return said(replica -> JsonFormatter.of(describe(replica)));
  }

  /**
   * The metrics in Prometheus' format.
   *
   * @throws IllegalStateException if the loop does not answer within a second
   */
  String metrics() {
    return said(serverMetrics::of);
  }

  private String said(Function<Replica, String> query) {
    CompletableFuture<String> said = new CompletableFuture<>();
    boolean taken = loop.offer(replica -> said.complete(query.apply(replica)));
    try {
      if (taken) {
        return said.get(1, TimeUnit.SECONDS);
      }
    } catch (TimeoutException | ExecutionException e) {
      throw new IllegalStateException("the server does not answer within a second", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new IllegalStateException("the server is overloaded");
  }

  private Map<String, Object> describe(Replica replica) {
    RaftCore.Status core = replica.status();
    List<Map<String, Object>> linked = new ArrayList<>();
    peers
        .links()
        .forEach((peer, link) -> {
          Map<String, Object> one = new LinkedHashMap<>();
          one.put("id", peer);
          one.put("address", peers.addressOf(peer));
          one.put("connected", link.isConnected());
          linked.add(one);
        });
    Map<String, Object> status = new LinkedHashMap<>();
    status.put("id", core.self());
    status.put("term", core.term());
    status.put("role", core.role().name().toLowerCase(Locale.ROOT));
    status.put("leader", core.leader());
    status.put("commitIndex", core.commitIndex());
    status.put("appliedIndex", replica.appliedIndex());
    status.put("lastIndex", core.log().lastIndex());
    status.put("firstIndex", core.log().firstIndex());
    status.put("snapshotIndex", core.log().snapshotIndex());
    status.put("takesSnapshot", replica.takesSnapshot());
    status.put("voters", List.copyOf(core.membership().voters()));
    status.put("outgoing", List.copyOf(core.membership().outgoing()));
    status.put("learners", List.copyOf(core.membership().learners()));
    status.put("joint", core.membership().isJoint());
    status.put("peers", linked);
    status.put("flaws", options.raft().flaws());
    status.put("version", NodeMain.version());
    status.put("wallClockMillis", System.currentTimeMillis());
    status.put("pid", ProcessHandle.current().pid());
    return status;
  }
}
