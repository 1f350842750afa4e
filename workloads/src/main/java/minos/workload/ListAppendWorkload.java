package minos.workload;

import java.util.Map;
import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.ListAppend;

/**
 * Clients append unique values to a few lists, and read whole lists. Every later read shows a lost,
 * duplicate or reordered append.
 */
public final class ListAppendWorkload implements ObjectWorkload {
  private static final Map<String, Object> LIST = Map.of("object", "list");

  @Override
  public String name() {
    return "list-append";
  }

  @Override
  public String summary() {
    return "appends to a few lists, and reads of whole lists";
  }

  @Override
  public Invocation read(long key) {
    return new Invocation("read", key, null, LIST);
  }

  @Override
  public Invocation change(long key, long fresh, long latest, Seed seed) {
    return new Invocation("append", key, fresh, LIST);
  }

  @Override
  public boolean grows() {
    return true;
  }

  @Override
  public Checker checker(Options options) {
    return new Linearizability(new ListAppend());
  }
}
