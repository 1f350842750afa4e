package minos.model;

import java.util.List;
import java.util.Optional;

/**
 * A FIFO queue: {@code enqueue} adds a value at the end, {@code dequeue} removes and returns the
 * first value, or returns null if the queue is empty. A dequeue of unknown outcome removes the
 * first value, if any.
 */
public record FifoQueue() implements Model<List<Object>> {

  @Override
  public String name() {
    return "fifo-queue";
  }

  @Override
  public List<Object> initial() {
    return List.of();
  }

  @Override
  public Optional<List<Object>> step(List<Object> queue, Call call) {
    return switch (call.f()) {
      case "enqueue" -> CollectionModelFunctions.append(this, queue, call);
      case "dequeue" -> CollectionModelFunctions.removeAt(queue, 0, call);
      default -> throw new UnknownOperationException(this, "enqueue and dequeue", call);
    };
  }

  @Override
  public boolean onlyReads(Call call) {
    return CollectionModelFunctions.returnedNull("dequeue", call);
  }

  @Override
  public String describe(List<Object> queue) {
    return queue.toString();
  }
}
