package minos.run.loop;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.Verdict;
import minos.check.weaker.StaleReads;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.Node;
import minos.cluster.ServerExit;
import minos.cluster.StateRequest;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.run.BackgroundResults;
import minos.run.NodeSwitchingGenerator;
import minos.run.RunPlan;
import minos.run.UnrecordedClient;
import minos.run.readback.ChangedObjects;
import minos.run.readback.ObjectReads;
import minos.run.readback.ReplicaAgreement;
import minos.time.Time;

/** Chooses the requests that compare the replicas after healing, and keeps the results. */
final class ReplicaComparison implements AutoCloseable {
  private final RunPlan plan;
  private final Cluster cluster;
  private final Time time;
  private final ChangedObjects changedObjects;
  private final UnrecordedClient.Factory clients;
  private Optional<ReplicaAgreement> convergence = Optional.empty();
  private Optional<ReplicaAgreement> stateComparison = Optional.empty();

  ReplicaComparison(
      RunPlan plan,
      Cluster cluster,
      Time time,
      ChangedObjects changedObjects,
      UnrecordedClient.Factory clients) {
    this.plan = plan;
    this.cluster = cluster;
    this.time = time;
    this.changedObjects = changedObjects;
    this.clients = clients;
  }

  /** If reads may be stale, starts waiting for the nodes to converge before the final reads. */
  void startSettling(Generator finalReads) {
    if (plan.background().awaitsConvergence()) {
      convergence =
          Optional.of(startAgreement(settlingReads(finalReads)).withSettleTime(failoverTime()));
    }
  }

  /** Starts comparing the states of the replicas, if the store exposes them. */
  void startComparing(Stream<Long> ballastKeys) {
    if (plan.background().stateRequest() != StateRequest.NONE) {
      // A node in a crash loop looks alive. Waiting for it would leave the others uncompared.
      Set<String> crashedNodes =
          cluster.exits().stream().map(ServerExit::node).collect(Collectors.toSet());
      stateComparison =
          Optional.of(startAgreement(stateRequests(ballastKeys)).withOptionalNodes(crashedNodes));
    }
  }

  boolean isDone() {
    return stateComparison.or(() -> convergence).map(ReplicaAgreement::isDone).orElse(true);
  }

  /** Marks a final read as required to be fresh, if its node had time to catch up. */
  Invocation markIfSettled(Invocation read) {
    Object targetNode = read.extra().getOrDefault(Client.CONTINUE_AT, "");
    boolean hasNodeSettled =
        convergence
            .filter(it -> it.isDone() && it.nodes().contains(targetNode.toString()))
            .isPresent();
    if (!hasNodeSettled) {
      return read;
    }
    Map<String, Object> extra = new HashMap<>(read.extra());
    extra.put(StaleReads.FINAL_FIELD, true);
    return new Invocation(read.f(), read.key(), read.value(), extra);
  }

  private List<Invocation> settlingReads(Generator finalReads) {
    List<Invocation> workloadReads =
        FinalRequestCheck.sample(finalReads).stream()
            .map(NodeSwitchingGenerator::routeAnywhere)
            .toList();
    ObjectReads reads = new ObjectReads();
    workloadReads.forEach(reads::addTemplate);
    return Stream.concat(workloadReads.stream(), reads.readsFor(changedObjects.all()))
        .filter(ObjectReads::isReadOnly)
        .distinct()
        .toList();
  }

  private List<Invocation> stateRequests(Stream<Long> ballastKeys) {
    if (plan.background().stateRequest() == StateRequest.WHOLE) {
      return List.of(new Invocation(Client.STATE, /* key= */ null, /* value= */ null));
    }
    return Stream.concat(changedObjects.all().map(ChangedObjects.ChangedObject::key), ballastKeys)
        .map(key -> new Invocation(Client.STATE, key, /* value= */ null))
        .toList();
  }

  private ReplicaAgreement startAgreement(List<Invocation> requests) {
    return new ReplicaAgreement(
        requests, runningNodes(), clients, time, plan.timeouts().recovery(failoverTime()));
  }

  private Duration failoverTime() {
    return cluster.takeover();
  }

  /**
   * The running nodes that serve clients. A node that is down is no failure here: some are allowed
   * to stay down, for example after damage to their files, and other checks report the rest.
   */
  private List<String> runningNodes() {
    return cluster.nodes().stream()
        .filter(node -> cluster.roles().clientNodes().contains(node.name()))
        .filter(node -> FinalReadRunner.unavailableReason(node).isEmpty())
        .map(Node::name)
        .toList();
  }

  BackgroundResults.Replicas result() {
    List<String> agreeingNodes =
        stateComparison
            .or(() -> convergence)
            .map(ReplicaAgreement::agreeingNodes)
            .orElse(List.of());
    List<String> silentNodes =
        stateComparison.stream()
            .flatMap(comparison -> comparison.failingMinority().stream())
            .filter(node -> runningNodes().contains(node))
            .toList();
    return new BackgroundResults.Replicas(agreeingNodes, silentNodes);
  }

  /**
   * The verdict of the state comparison. If nodes did not converge before the final reads, those
   * reads expose it.
   */
  Optional<Verdict> verdict() {
    return stateComparison.flatMap(ReplicaAgreement::verdict);
  }

  @Override
  public void close() {
    convergence.ifPresent(ReplicaAgreement::close);
    stateComparison.ifPresent(ReplicaAgreement::close);
  }
}
