package minos.node.replica;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.kv.Reply;
import minos.raft.NodeId;
import minos.raft.RaftRules;

/**
 * The unanswered client requests, keyed by the Raft core's request number. Each is answered once.
 */
final class PendingRequests {
  private final Map<Long, PendingRequest> pending = new LinkedHashMap<>();
  private long lastNumber;

  int size() {
    return pending.size();
  }

  /** Adds a request and returns its number. */
  long add(PendingRequest request) {
    pending.put(++lastNumber, request);
    return lastNumber;
  }

  Optional<PendingRequest> find(long number) {
    return Optional.ofNullable(pending.get(number));
  }

  /**
   * Removes a request and sends its response.
   *
   * @throws IllegalStateException if the request has already been answered
   */
  void answer(long number, Function<PendingRequest, ClientResponse> response) {
    PendingRequest request = pending.remove(number);
    if (request == null) {
      throw new IllegalStateException("second response to request " + number);
    }
    request.callback().accept(response.apply(request));
  }

  /**
   * An unanswered client request.
   *
   * @param predictedReply a guess made before execution; used only by planted flaws (deliberate
   *     bugs, which {@link RaftRules} switches on)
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
}
