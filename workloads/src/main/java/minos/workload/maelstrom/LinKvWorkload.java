package minos.workload.maelstrom;

import minos.workload.RegisterWorkload;

/** Maelstrom's workload lin-kv, which is the same as {@link RegisterWorkload}. */
public final class LinKvWorkload extends RegisterWorkload {
  public LinKvWorkload() {
    super("lin-kv", " (Maelstrom)");
  }
}
