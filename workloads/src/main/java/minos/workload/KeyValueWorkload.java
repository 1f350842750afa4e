package minos.workload;

import java.util.List;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.KeyValue;

/** Clients get, put, delete and compare-and-set several keys; finds deleted keys that reappear. */
public final class KeyValueWorkload extends ObjectWorkload {
  public KeyValueWorkload() {
    super("key-value", "gets, puts, deletes and compare-and-sets of several keys", new KeyValue());
  }

  @Override
  public Invocation read(long key) {
    return new Invocation("get", key, null);
  }

  /** Draws a change: half are puts, a quarter deletes and a quarter compare-and-sets. */
  @Override
  public Invocation change(long key, long fresh, long latest, Seed seed) {
    boolean puts = latest == 0 || seed.child("put").flip();
    if (puts) {
      return new Invocation("put", key, fresh);
    }
    return seed.child("delete").flip()
        ? new Invocation("delete", key, null)
        : new Invocation("cas", key, List.of(latest, fresh));
  }
}
