package minos.systems.kv;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import minos.client.ClientCall;
import minos.client.ClusterAdminRequest;
import minos.client.ClusterView;
import minos.cluster.UnexpectedReplyException;
import minos.history.Op;
import minos.raft.MembershipChange;
import minos.raft.NodeId;
import minos.systems.OpArguments;

/**
 * Translates operations on the membership into requests. The value of {@code add} and {@code
 * add-learner} is {@code NAME=HOST:PORT,...}, that of {@code remove} is {@code NAME,...}, and that
 * of {@code transfer} names the next leader; {@code members} has none. All return the names of the
 * voters.
 */
final class MembershipOperationTranslator {
  private MembershipOperationTranslator() {}

  static KvRequest of(Op op) {
    return switch (op.f()) {
      case "members" -> adminRequest(new ClusterAdminRequest.Members(), /* mayTakeEffect= */ false);
      case "add" -> joinRequest(op, MembershipChange::add);
      case "add-learner" -> joinRequest(op, MembershipChange::addLearner);
      case "remove" -> changeRequest(op, name -> MembershipChange.remove(new NodeId(name)));
      case "transfer" ->
          adminRequest(
              new ClusterAdminRequest.Transfer(Optional.of(new NodeId(String.valueOf(op.value())))),
              /* mayTakeEffect= */ true);
      default ->
          throw OpArguments.unknown(op, "clusters", "members, add, add-learner, remove, transfer");
    };
  }

  private static KvRequest joinRequest(
      Op op, BiFunction<NodeId, String, MembershipChange> changeForNameAndAddress) {
    return changeRequest(
        op,
        nameAndAddress -> {
          String[] parts = nameAndAddress.split("=", 2);
          return changeForNameAndAddress.apply(new NodeId(parts[0]), parts[1]);
        });
  }

  /** Creates one membership change for all servers listed in the operation's value. */
  private static KvRequest changeRequest(
      Op op, Function<String, MembershipChange> changeForServer) {
    MembershipChange combined =
        Arrays.stream(String.valueOf(op.value()).split(","))
            .map(changeForServer)
            .reduce(MembershipChange::and)
            .orElseThrow();
    return adminRequest(new ClusterAdminRequest.Change(combined), /* mayTakeEffect= */ true);
  }

  /** The names of the voters; during a change, only the new voters. */
  static List<String> voters(ClusterView view) {
    return view.membership().voters().stream().map(NodeId::name).toList();
  }

  private static KvRequest adminRequest(ClusterAdminRequest request, boolean mayTakeEffect) {
    return new KvRequest(
        new ClientCall.Administer(request),
        mayTakeEffect,
        reply -> {
          throw new UnexpectedReplyException(
              "a reply that does not fit a membership request: " + reply);
        });
  }
}
