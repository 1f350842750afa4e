package minos.run.loop;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.Verdict;
import minos.check.weaker.StaleReads;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.Node;
import minos.cluster.StateRequest;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.run.NodeSwitches;
import minos.run.RunPlan;
import minos.run.SideClient;
import minos.run.readback.ChangedObjects;
import minos.run.readback.ObjectReads;
import minos.run.readback.ReplicaAgreement;
import minos.time.Time;

/** Chooses what to ask the replicas after the healing, and keeps what came of it. */
final class ReplicaComparison implements AutoCloseable {
  private final RunPlan plan;
  private final Cluster cluster;
  private final Time time;
  private final ChangedObjects changed;
  private final SideClient.Source clients;
  private Optional<ReplicaAgreement> settling = Optional.empty();
  private Optional<ReplicaAgreement> states = Optional.empty();

  ReplicaComparison(
      RunPlan plan, Cluster cluster, Time time, ChangedObjects changed, SideClient.Source clients) {
    this.plan = plan;
    this.cluster = cluster;
    this.time = time;
    this.changed = changed;
    this.clients = clients;
  }

  /**
   * If reads may be stale, begins to wait until the nodes agree on what the final reads will ask.
   */
  void startSettling(Generator finalReads) {
    if (plan.deep().readsSettle()) {
      settling = Optional.of(agreement(questions(finalReads)).settlingFor(cluster.takeover()));
    }
  }

  /** Begins to compare the states of the replicas, if the store shows them. */
  void startComparing(Stream<Long> ballastKeys) {
    if (plan.deep().state() != StateRequest.NONE) {
      states = Optional.of(agreement(stateQuestions(ballastKeys)));
    }
  }

  boolean isDone() {
    return states.or(() -> settling).map(ReplicaAgreement::isDone).orElse(true);
  }

  /**
   * Marks a final read at a node that has had its time to catch up, so that it must not be stale.
   */
  Invocation markIfSettled(Invocation read) {
    Object node = read.extra().getOrDefault(Client.CONTINUE_AT, "");
    if (settling.filter(it -> it.isDone() && it.nodes().contains(node.toString())).isEmpty()) {
      return read;
    }
    Map<String, Object> extra = new HashMap<>(read.extra());
    extra.put(StaleReads.FINAL, true);
    return new Invocation(read.f(), read.key(), read.value(), extra);
  }

  private List<Invocation> questions(Generator finalReads) {
    List<Invocation> own =
        FinalRequestCheck.sample(finalReads).stream().map(NodeSwitches::anywhere).toList();
    ObjectReads reads = new ObjectReads();
    own.forEach(reads::add);
    return Stream.concat(own.stream(), reads.of(changed.all()))
        .filter(ObjectReads::isPure)
        .distinct()
        .toList();
  }

  private List<Invocation> stateQuestions(Stream<Long> ballastKeys) {
    if (plan.deep().state() == StateRequest.WHOLE) {
      return List.of(new Invocation(Client.STATE, null, null));
    }
    return Stream.concat(changed.all().map(ChangedObjects.Changed::key), ballastKeys)
        .map(key -> new Invocation(Client.STATE, key, null))
        .toList();
  }

  private ReplicaAgreement agreement(List<Invocation> questions) {
    return new ReplicaAgreement(
        questions, running(), clients, time, plan.limits().recovery(cluster.takeover()));
  }

  /**
   * A node may rightly stay down, as after damage to its files; else that is reported by itself.
   */
  private List<String> running() {
    return cluster.nodes().stream()
        .filter(node -> cluster.roles().clientNodes().contains(node.name()))
        .filter(node -> FinalReadRunner.state(node).isEmpty())
        .map(Node::name)
        .toList();
  }

  List<String> agreeing() {
    return states.or(() -> settling).map(ReplicaAgreement::agreeing).orElse(List.of());
  }

  /** Nodes that have not settled have no verdict here: the final reads show the contradiction. */
  Optional<Verdict> verdict() {
    return states.flatMap(ReplicaAgreement::verdict);
  }

  @Override
  public void close() {
    settling.ifPresent(ReplicaAgreement::close);
    states.ifPresent(ReplicaAgreement::close);
  }
}
