package minos.workload;

import java.util.Map;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.GrowOnlySet;

/**
 * Clients add unique elements to a few sets, and read whole sets. Every later read shows a lost
 * element.
 */
public final class SetWorkload extends ObjectWorkload {
  private static final Map<String, Object> SET = Map.of("object", "set");

  public SetWorkload() {
    super("set", "adds to a few sets, and reads of whole sets", new GrowOnlySet());
  }

  @Override
  public Invocation read(long key) {
    return new Invocation("read", key, null, SET);
  }

  @Override
  public Invocation change(long key, long fresh, long latest, Seed seed) {
    return new Invocation("add", key, fresh, SET);
  }

  @Override
  public boolean grows() {
    return true;
  }
}
