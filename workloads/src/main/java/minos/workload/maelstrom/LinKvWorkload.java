package minos.workload.maelstrom;

import minos.workload.RegisterWorkload;

/** Maelstrom's workload lin-kv, which is the same as {@link RegisterWorkload}. */
public final class LinKvWorkload extends RegisterWorkload {
  @Override
  public String name() {
    return "lin-kv";
  }

  @Override
  public String summary() {
    return super.summary() + " (Maelstrom)";
  }
}
