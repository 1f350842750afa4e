package minos.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A priority queue of integers: {@code enqueue} adds an integer, {@code dequeue} removes and
 * returns the smallest, or returns null if the queue is empty. A dequeue of unknown outcome removes
 * the smallest, if any.
 */
public record PriorityQueue() implements Model<List<Object>> {

  @Override
  public String name() {
    return "priority-queue";
  }

  /** A state is the list of the queued numbers, the smallest first. */
  @Override
  public List<Object> initial() {
    return List.of();
  }

  @Override
  public Optional<List<Object>> step(List<Object> queue, Call call) {
    return switch (call.f()) {
      case "enqueue" -> Optional.of(insertSorted(queue, call));
      case "dequeue" -> CollectionModelFunctions.removeAt(queue, 0, call);
      default -> throw new UnknownOperationException(this, "enqueue and dequeue", call);
    };
  }

  private static List<Object> insertSorted(List<Object> queue, Call call) {
    if (!(call.argument() instanceof Long element)) {
      throw new IllegalArgumentException(
          "priority-queue takes whole numbers, not " + call.argument());
    }
    List<Object> result = new ArrayList<>(queue);
    int at = 0;
    while (at < result.size() && (Long) result.get(at) <= element) {
      at++;
    }
    result.add(at, element);
    return List.copyOf(result);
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
