package minos.node.replica;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import minos.client.ClientResponse;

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
}
