package minos.node.admin;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.node.admin.PrometheusText.DurationHistogram;
import minos.node.events.NodeEvent;
import minos.node.events.NodeEvent.Kind;

/** Counters and histograms of a server; any thread may update them. */
public final class ServerCounters implements Consumer<NodeEvent> {
  /** Outcomes of requests of one kind. */
  private static final class Outcomes {
    private final LongAdder answered = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder indeterminate = new LongAdder();
    private final DurationHistogram latency = new DurationHistogram();

    void add(ClientResponse response, long nanos) {
      switch (response) {
        case ClientResponse.Answered ignored -> {
          answered.increment();
          latency.record(nanos);
        }
        case ClientResponse.Administered ignored -> answered.increment();
        case ClientResponse.Declined ignored -> rejected.increment();
        case ClientResponse.Rejected ignored -> rejected.increment();
        case ClientResponse.NoSpace ignored -> rejected.increment();
        case ClientResponse.Indeterminate ignored -> indeterminate.increment();
      }
    }

    Map<String, Long> byLabel() {
      Map<String, Long> counts = new LinkedHashMap<>();
      counts.put(PrometheusText.label("outcome", "answered"), answered.sum());
      counts.put(PrometheusText.label("outcome", "rejected"), rejected.sum());
      counts.put(PrometheusText.label("outcome", "indeterminate"), indeterminate.sum());
      return counts;
    }
  }

  private final Map<Kind, Long> eventCounts = new ConcurrentHashMap<>();
  private final Outcomes proposals = new Outcomes();
  private final Outcomes reads = new Outcomes();

  /** The durations of writes to files in the data folder, without fsync. */
  public final DurationHistogram writeLatency = new DurationHistogram();

  /** The durations of fsyncs of files in the data folder. */
  public final DurationHistogram fsyncLatency = new DurationHistogram();

  @Override
  public void accept(NodeEvent event) {
    eventCounts.merge(event.kind(), 1L, Long::sum);
  }

  /**
   * Counts a request by the outcome in its response.
   *
   * @param nanos the time since the request was accepted
   */
  public void recordResponse(ClientRequest request, ClientResponse response, long nanos) {
    switch (request) {
      case ClientRequest.Propose ignored -> proposals.add(response, nanos);
      case ClientRequest.Read ignored -> reads.add(response, nanos);
      // Not counted: admin requests are rare and may be slow.
      case ClientRequest.Administer ignored -> {}
    }
  }

  /** Writes all counters and histograms. */
  public void addTo(PrometheusText out) {
    out.labelled("proposals_total", "counter", "Client commands by outcome.", proposals.byLabel())
        .labelled("reads_total", "counter", "Client reads by outcome.", reads.byLabel())
        .histogram(
            "proposal_seconds", "Time from accepting a command to its response.", proposals.latency)
        .histogram("read_seconds", "Time from accepting a read to its response.", reads.latency)
        .histogram("append_seconds", "Duration of writes to the log, without fsync.", writeLatency)
        .histogram("fsync_seconds", "Duration of the log's fsyncs.", fsyncLatency)
        .counter(
            "elections_total",
            "Elections that this server started.",
            countOf(Kind.ELECTION_STARTED))
        .counter(
            "elections_won_total", "Elections that this server won.", countOf(Kind.ELECTION_WON))
        .counter(
            "leader_changes_total",
            "How often this server has learned of another leader.",
            countOf(Kind.ELECTION_WON) + countOf(Kind.LEADER_KNOWN))
        .counter("sessions_opened_total", "Client sessions opened.", countOf(Kind.SESSION_OPENED))
        .counter(
            "snapshots_taken_total",
            "Snapshots that this server took.",
            countOf(Kind.SNAPSHOT_TAKEN))
        .counter(
            "snapshots_given_up_total",
            "Snapshots that could not be written.",
            countOf(Kind.SNAPSHOT_GIVEN_UP))
        .counter(
            "snapshots_installed_total",
            "Snapshots installed from a leader.",
            countOf(Kind.SNAPSHOT_INSTALLED));
  }

  private long countOf(Kind kind) {
    return eventCounts.getOrDefault(kind, 0L);
  }
}
