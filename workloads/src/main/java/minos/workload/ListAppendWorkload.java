package minos.workload;

import java.util.Map;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.ListAppend;

/**
 * Clients append unique values to a few lists, and read whole lists. Every later read shows a lost,
 * duplicate or reordered append.
 */
public final class ListAppendWorkload extends ObjectWorkload {
  private static final Map<String, Object> LIST = Map.of("object", "list");

  public ListAppendWorkload() {
    super("list-append", "appends to a few lists, and reads of whole lists", new ListAppend());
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
}
