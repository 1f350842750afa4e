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
 * @param predictedReply a guess made before execution; used only by planted flaws (deliberate bugs,
 *     which {@link RaftRules} switches on)
 */
record PendingRequest(
    ClientRequest request, Consumer<ClientResponse> callback, Optional<Reply> predictedReply) {

  ClientResponse successResponse(Reply reply, RaftRules rules) {
    boolean isMispredicted = predictedReply.isPresent() && !predictedReply.get().equals(reply);
    Reply sentReply =
        isMispredicted && !rules.answersWhatWasExecuted() ? predictedReply.get() : reply;
    return new ClientResponse.Answered(request.id(), sentReply);
  }

  /** The response of a deposed leader, which cannot know whether the request will commit. */
  ClientResponse abandonedResponse(Optional<NodeId> leader, RaftRules rules) {
    if (predictedReply.isPresent() && rules.reportsSuccessWhenDeposed()) {
      return new ClientResponse.Answered(request.id(), predictedReply.get());
    }
    return new ClientResponse.Indeterminate(request.id(), leader);
  }
}
