package minos.run.loop;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import minos.cluster.Client.Completion;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.capability.HasClock;
import minos.cluster.capability.HasRealProcess;
import minos.fault.Fault;
import minos.fault.inject.Nemesis;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.local.ResourceUse;
import minos.run.RunResult;
import minos.time.Attempt;
import minos.time.RealTime;
import minos.time.Time;

/** Collects what a run learns about its servers: their exits, clocks and use of resources. */
final class ServerObserver {
  private final Cluster cluster;
  private final Time time;
  private final Nemesis nemesis;
  private final HistoryRecorder recorder;
  private final ResourceGrowth growth = new ResourceGrowth();
  private final Sampler<Long> clockOffsets = new Sampler<>(ServerObserver::offsetMillis);
  private final Sampler<ResourceUse> resources = new Sampler<>(ServerObserver::resourceUse);
  private boolean hasClockFault;

  ServerObserver(Cluster cluster, Time time, Nemesis nemesis, HistoryRecorder recorder) {
    this.cluster = cluster;
    this.time = time;
    this.nemesis = nemesis;
    this.recorder = recorder;
  }

  /**
   * Records the clock offsets in the history while a clock fault is active, and once more after it
   * is healed.
   */
  void recordClockOffsets() {
    if (clockOffsets.isReading) {
      return;
    }
    boolean hadClockFault = hasClockFault;
    hasClockFault = nemesis.hasUnhealed(Fault.Family.CLOCK);
    if (hasClockFault || hadClockFault) {
      clockOffsets.read(offsets ->
          recorder.recordNemesis(
              new Invocation(Op.CLOCK_OFFSETS, /* key= */ null, /* value= */ null),
              new Completion(Op.Type.INFO, offsets, /* extra= */ Map.of())));
    }
  }

  private static Optional<Long> offsetMillis(Node node) throws FaultNotInjected {
    return node.state() == Node.State.RUNNING
        ? Optional.of(node.require(HasClock.class).clock().offsetMillis())
        : Optional.empty();
  }

  void sampleResources() {
    if (!resources.isReading && time instanceof RealTime) {
      resources.read(samples -> samples.forEach(growth::add));
    }
  }

  private static Optional<ResourceUse> resourceUse(Node node) throws FaultNotInjected {
    return ResourceUse.of(node instanceof HasRealProcess process ? process.localPids() : List.of());
  }

  RunResult.Servers result(Optional<RunResult.Overload> overload, boolean reportsLeader) {
    long originNanos = RealTime.systemNanos() - recorder.nanosSinceStart();
    return new RunResult.Servers(
        cluster.exits().stream().map(exit -> exit.relativeTo(originNanos)).toList(),
        nemesis.nodesWithDamagedData(),
        recorder.observer().streaks().reliableOperations(),
        growth.describe(),
        overload,
        cluster.takeover().toNanos(),
        reportsLeader);
  }

  private interface Measurement<T> {
    Optional<T> of(Node node) throws FaultNotInjected;
  }

  /** Reads off the event loop, since a node blocks while a fault is being injected into it. */
  private final class Sampler<T> {
    private final Measurement<T> measurement;
    private boolean isReading;

    Sampler(Measurement<T> measurement) {
      this.measurement = measurement;
    }

    void read(Consumer<Map<String, T>> listener) {
      isReading = true;
      time.offload(
          this::readAllNodes,
          attempt -> {
            isReading = false;
            if (attempt instanceof Attempt.Succeeded<Map<String, T>>(var samples)) {
              listener.accept(samples);
            }
          });
    }

    private Map<String, T> readAllNodes() {
      Map<String, T> samples = new TreeMap<>();
      for (Node node : cluster.nodes()) {
        try {
          measurement.of(node).ifPresent(sample -> samples.put(node.name(), sample));
        } catch (FaultNotInjected e) {
          // The node is down or starting: its series gets a gap.
        }
      }
      return samples;
    }
  }
}
