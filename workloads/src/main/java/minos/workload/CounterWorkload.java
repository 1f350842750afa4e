package minos.workload;

import java.util.Map;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.Counter;

/** Clients increment and read a few counters; finds lost and duplicate increments. */
public final class CounterWorkload extends ObjectWorkload {
  private static final Map<String, Object> COUNTER = Map.of("object", "counter");

  public CounterWorkload() {
    super("counter", "increments and reads of a few counters", new Counter());
  }

  @Override
  public Invocation read(long key) {
    return new Invocation("read", key, null, COUNTER);
  }

  @Override
  public Invocation change(long key, long fresh, long latest, Seed seed) {
    return new Invocation("add", key, 1L, COUNTER);
  }
}
