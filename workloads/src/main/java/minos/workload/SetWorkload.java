package minos.workload;

import java.util.Map;
import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.GrowOnlySet;

/**
 * Clients add unique elements to a few sets, and read whole sets. Every later read shows a lost
 * element.
 */
public final class SetWorkload implements ObjectWorkload {
  private static final Map<String, Object> SET = Map.of("object", "set");

  @Override
  public String name() {
    return "set";
  }

  @Override
  public String summary() {
    return "adds to a few sets, and reads of whole sets";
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

  @Override
  public Checker checker(Options options) {
    return new Linearizability(new GrowOnlySet());
  }
}
