package minos.node.replica;

import java.util.Optional;
import java.util.function.Consumer;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.kv.Reply;
import minos.raft.NodeId;
import minos.raft.RaftRules;

/**
 * An unanswered client request.
 *
 * @param predictedReply a guess made before execution; used only by planted bugs
 */
record PendingRequest(
    ClientRequest request, Consumer<ClientResponse> callback, Optional<Reply> predictedReply) {

  ClientResponse successResponse(Reply reply, RaftRules rules) {
    Reply sentReply =
        predictedReply
            .filter(predicted -> !predicted.equals(reply) && !rules.answersWhatWasExecuted())
            .orElse(reply);
    return new ClientResponse.Answered(request.id(), sentReply);
  }

  ClientResponse abandonedResponse(Optional<NodeId> leader, RaftRules rules) {
    return predictedReply
        .filter(reply -> rules.reportsSuccessWhenDeposed())
        .<ClientResponse>map(reply -> new ClientResponse.Answered(request.id(), reply))
        .orElseGet(() -> new ClientResponse.Indeterminate(request.id(), leader));
  }
}
