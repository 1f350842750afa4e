package minos.systems.kv;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import minos.client.CallOutcome;
import minos.client.ClientCall;
import minos.client.ClusterAdminRequest;
import minos.client.ClusterView;
import minos.cluster.Client.Completion;
import minos.cluster.UnexpectedReplyException;
import minos.history.Mismatch;
import minos.history.Op;
import minos.raft.MembershipChange;
import minos.raft.NodeId;
import minos.systems.kv.KvRequest.Answer;

/**
 * Translates a workload operation into reference store requests, and the replies into a completion.
 *
 * <p>The operation's {@code object} field selects the object kind: {@code register} (the default),
 * {@code counter}, {@code set}, {@code list}, {@code queue}, {@code lock}, or {@code cluster} for
 * membership changes. Pure, and the same in every world.
 */
public record KvOperationTranslator(Op invocation, KvRequest request) {
  /** The operation field that names the object kind. */
  private static final String OBJECT_FIELD = "object";

  /** What to do after a reply. */
  public sealed interface Step {
    /** Sends another request of the same operation. */
    record NextRequest(KvOperationTranslator call) implements Step {}

    /** Ends the operation. */
    record End(Completion completion) implements Step {}
  }

  /**
   * Translates an operation into its first request.
   *
   * @throws IllegalArgumentException if the store has no such operation, or an argument is wrong
   */
  public static KvOperationTranslator of(Op op) {
    Object object = op.extra().getOrDefault(OBJECT_FIELD, "register");
    KvRequest first =
        switch (object.toString()) {
          case "register" -> new ObjectOperationTranslator(op).registerRequest();
          case "counter" -> new ObjectOperationTranslator(op).counterRequest();
          case "set" -> new ObjectOperationTranslator(op).setRequest();
          case "list" -> new ObjectOperationTranslator(op).listRequest();
          case "queue" -> new ObjectOperationTranslator(op).queueRequest();
          case "lock" -> new ObjectOperationTranslator(op).lockRequest();
          case "cluster" -> MembershipOperationTranslator.of(op);
          default ->
              throw new IllegalArgumentException(
                  "raft-kv supports register, counter, set, list, queue and lock, not " + object);
        };
    return new KvOperationTranslator(op, first);
  }

  /**
   * Returns the call to send.
   *
   * @param readsAnywhere whether any server may answer a read, instead of only the leader
   */
  public ClientCall call(boolean readsAnywhere) {
    return request.call() instanceof ClientCall.Read read
        ? new ClientCall.Read(read.query(), readsAnywhere)
        : request.call();
  }

  /**
   * Returns what to do after a reply or an error.
   *
   * @param node the node that answered last, if any
   */
  public Step nextStep(CallOutcome outcome, Optional<String> node) {
    return switch (outcome) {
      case CallOutcome.Ok(var reply) ->
          switch (request.interpreter().apply(reply)) {
            case Answer.Ok(var value) ->
                new Step.End(new Completion(Op.Type.OK, value, extraFields(node)));
            case Answer.Fail(String why) -> endWithError(Op.Type.FAIL, why, node);
            case Answer.Differs() ->
                endWithError(Op.Type.FAIL, "value differed", node, Mismatch.YES);
            case Answer.FollowUp(KvRequest next) ->
                new Step.NextRequest(new KvOperationTranslator(invocation, next));
          };
      case CallOutcome.Administered(var view) ->
          new Step.End(
              new Completion(
                  Op.Type.OK, MembershipOperationTranslator.voters(view), extraFields(node)));
      case CallOutcome.Rejected(String why) -> endWithError(Op.Type.FAIL, why, node);
      case CallOutcome.Indeterminate(String why) ->
          endWithError(request.mayTakeEffect() ? Op.Type.INFO : Op.Type.FAIL, why, node);
    };
  }

  private Step endWithError(Op.Type type, String why, Optional<String> node) {
    return endWithError(type, why, node, Mismatch.NO);
  }

  private Step endWithError(Op.Type type, String why, Optional<String> node, Mismatch mismatch) {
    Map<String, Object> extra = extraFields(node);
    extra.putAll(mismatch.fields());
    extra.put("error", why);
    return new Step.End(new Completion(type, invocation.value(), extra));
  }

  private static Map<String, Object> extraFields(Optional<String> node) {
    Map<String, Object> extra = new TreeMap<>();
    node.ifPresent(name -> extra.put("node", name));
    return extra;
  }

  /**
   * Translates operations on the membership into requests. The value of {@code add} and {@code
   * add-learner} is {@code NAME=HOST:PORT,...}, that of {@code remove} is {@code NAME,...}, and
   * that of {@code transfer} names the next leader; {@code members} has none. All return the names
   * of the voters.
   */
  private static final class MembershipOperationTranslator {
    private MembershipOperationTranslator() {}

    static KvRequest of(Op op) {
      return switch (op.f()) {
        case "members" ->
            adminRequest(new ClusterAdminRequest.Members(), /* mayTakeEffect= */ false);
        case "add" -> joinRequest(op, MembershipChange::add);
        case "add-learner" -> joinRequest(op, MembershipChange::addLearner);
        case "remove" -> changeRequest(op, name -> MembershipChange.remove(new NodeId(name)));
        case "transfer" ->
            adminRequest(
                new ClusterAdminRequest.Transfer(
                    Optional.of(new NodeId(String.valueOf(op.value())))),
                /* mayTakeEffect= */ true);
        default ->
            throw KvRequest.unknownOperation(
                op, "clusters", "members, add, add-learner, remove, transfer");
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
}
