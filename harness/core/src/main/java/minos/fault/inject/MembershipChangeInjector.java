package minos.fault.inject;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members.Wish;
import minos.cluster.Node;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.fault.NodeChange.SimpleChange;
import minos.generate.Seed;

/** Changes cluster membership through concurrent admin requests, each a {@link Wish}. */
final class MembershipChangeInjector implements TargetedFaultInjector {

  private final Cluster cluster;
  private final MembershipChangeRequester requester;

  /** Restricts which nodes may be removed once some node has lost data. */
  private final DataLossLimit lossLimit;

  private boolean needsHealing;

  MembershipChangeInjector(
      Cluster cluster, MembershipChangeRequester requester, DataLossLimit lossLimit) {
    this.cluster = cluster;
    this.requester = requester;
    this.lossLimit = lossLimit;
  }

  @Override
  public FaultOutcome inject(FaultType type, List<String> nodes, ActiveFaults active, Seed seed)
      throws FaultNotInjected {
    NodeChange change = type.drawChange(seed);
    if (change == SimpleChange.JOIN) {
      return requester.members().spares().stream()
          .findFirst()
          .map(spare -> requestChanges(Map.of(spare, change)))
          .orElseGet(() -> FaultOutcome.notApplicable("all spare nodes have joined"));
    }
    Map<String, NodeChange> changes = new TreeMap<>();
    boolean onlyMovesLeadership = change == SimpleChange.TRANSFER;
    List<String> targets = onlyMovesLeadership ? nodes : lossLimit.reserveRemoval(nodes);
    targets.forEach(node -> changes.put(node, change));
    return requestChanges(changes);
  }

  @Override
  public FaultOutcome injectResolved(FaultType type, FaultValue value, ActiveFaults active) {
    return requestChanges(value.changes());
  }

  private FaultOutcome requestChanges(Map<String, NodeChange> changes) {
    needsHealing = true;
    try {
      List<String> evidence = new ArrayList<>(requester.members().ask(changeRequests(changes)));
      List<String> demoted = demotedNodes(changes);
      if (!demoted.isEmpty()) {
        // A demotion has two steps: the removal above, and then the return as a non-voting learner.
        evidence.addAll(requester.members().ask(List.of(new Wish.Learn(demoted))));
      }
      Optional<String> voters = requester.describeVoters();
      if (voters.isEmpty()) {
        evidence.add("not applicable: no leader responded");
        return FaultOutcome.notApplicable(evidence);
      }
      evidence.add(voters.get() + " according to the leader");
      return new FaultOutcome(new FaultValue.Changes(changes), evidence, /* errors= */ List.of());
    } catch (FaultNotInjected e) {
      // A store may refuse a transfer, for example to a partitioned node; the membership is then
      // unchanged.
      return changes.containsValue(SimpleChange.TRANSFER)
          ? FaultOutcome.notApplicable(String.valueOf(e.getMessage()))
          : FaultOutcome.failed(new FaultValue.Changes(changes), e);
    }
  }

  /**
   * Lists the membership changes to request. All demoted nodes are removed in one request, so that
   * several voters change at once.
   */
  private static List<Wish> changeRequests(Map<String, NodeChange> changes) {
    List<Wish> changeRequests = new ArrayList<>();
    if (!demotedNodes(changes).isEmpty()) {
      changeRequests.add(new Wish.Remove(demotedNodes(changes)));
    }
    changes.forEach((node, change) -> requestsForNode(node, change).forEach(changeRequests::add));
    return changeRequests;
  }

  private static List<String> demotedNodes(Map<String, NodeChange> changes) {
    return changes.keySet().stream()
        .filter(node -> SimpleChange.DEMOTE.equals(changes.get(node)))
        .toList();
  }

  private static Stream<Wish> requestsForNode(String node, NodeChange change) {
    return switch (change) {
      case SimpleChange.DEMOTE -> Stream.empty(); // changeRequests removes them all at once
      case SimpleChange.REMOVE -> Stream.of(new Wish.Remove(List.of(node)));
      case SimpleChange.REPLACE -> Stream.of(new Wish.Remove(List.of(node)), new Wish.Add(node));
      case SimpleChange.JOIN -> Stream.of(new Wish.Add(node));
      case SimpleChange.TRANSFER -> Stream.of(new Wish.Transfer(node));
      default -> throw change.unsupportedError();
    };
  }

  /** Makes all nodes except {@code stillRemoved} members again. */
  FaultOutcome heal(Set<String> stillRemoved) {
    return needsHealing
        ? FaultOutcome.attempt(/* value= */ null, stillRemoved, this::readmitAllBut)
        : FaultOutcome.succeeded(List.of());
  }

  private List<String> readmitAllBut(Set<String> stillRemoved) throws FaultNotInjected {
    List<String> expected =
        requester.members().expected(cluster.nodes().stream().map(Node::name).toList()).stream()
            .filter(node -> !stillRemoved.contains(node))
            .sorted()
            .toList();
    String lastEvidence = "";
    for (String node : expected) {
      lastEvidence = requester.requestUntil(new Wish.Add(node), voters -> voters.contains(node));
    }
    // Wait until the voters are exactly the expected nodes. requestUntil needs a request, so pass
    // one that changes nothing: this node is a voter by now.
    requester.requestUntil(
        new Wish.Add(expected.getFirst()), voters -> List.copyOf(voters).equals(expected));
    needsHealing = !stillRemoved.isEmpty();
    if (stillRemoved.isEmpty()) {
      lossLimit.markAllRejoined();
    }
    return List.of(lastEvidence);
  }
}
