package minos.model;

import java.util.List;
import java.util.Optional;

/**
 * A list with {@code append}, and a {@code read} that returns the whole list. A read that returned
 * null matches any state.
 */
public record ListAppend() implements Model<List<Object>> {

  @Override
  public String name() {
    return "list-append";
  }

  @Override
  public List<Object> initial() {
    return List.of();
  }

  @Override
  public Optional<List<Object>> step(List<Object> list, Call call) {
    return switch (call.f()) {
      case "append" -> CollectionModelFunctions.append(this, list, call);
      case "read" -> read(list, call);
      default -> throw new UnknownOperationException(this, "append and read", call);
    };
  }

  private static Optional<List<Object>> read(List<Object> list, Call call) {
    boolean isOutcomeKnown = call.known();
    if (!isOutcomeKnown || call.result() == null) {
      return Optional.of(list);
    }
    if (!(call.result() instanceof List<?> readList)) {
      throw new IllegalArgumentException("a read of a list returns a list, not " + call.result());
    }
    return readList.equals(list) ? Optional.of(list) : Optional.empty();
  }

  @Override
  public boolean onlyReads(Call call) {
    return call.f().equals("read");
  }

  @Override
  public String describe(List<Object> list) {
    return list.toString();
  }
}
