package minos.app.bench.models;

import static minos.app.bench.models.SampleObject.call;
import static minos.app.bench.models.SampleObject.withElement;

import java.util.List;
import java.util.SplittableRandom;
import minos.model.Call;

/**
 * A log that refuses writers with an old token; the state is the token, the length, and a checksum
 * of all records.
 */
final class SampleFencedLog implements SampleObject<List<Long>> {
  private static final long PRIME = 1_000_003;

  @Override
  public String name() {
    return "fenced-log";
  }

  @Override
  public List<Long> initial() {
    return List.of(0L, 0L, 0L);
  }

  @Override
  public Call randomCall(List<Long> state, SplittableRandom random) {
    if (random.nextInt(20) == 0) {
      return call("fence", state.getFirst() + 1);
    }
    return random.nextBoolean()
        ? call("read")
        : call("append", state.getFirst(), random.nextLong(1000));
  }

  @Override
  public Effect<List<Long>> apply(List<Long> state, String f, List<Long> arguments) {
    if (f.equals("read")) {
      return new Effect<>(state, state);
    }
    long token = arguments.getFirst();
    if (token < state.getFirst()) {
      return new Effect<>(state, false);
    }
    if (f.equals("fence")) {
      return new Effect<>(withElement(state, 0, token), true);
    }
    long length = state.get(1);
    long checksum = (31 * state.get(2) + arguments.getLast()) % PRIME;
    return new Effect<>(List.of(state.getFirst(), length + 1, checksum), length);
  }
}
