package minos.workload.maelstrom;

import minos.check.Checker;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.workload.ObjectWorkload;
import minos.workload.RegisterWorkload;

/** Maelstrom's workload lin-kv, which is the same as {@link RegisterWorkload}. */
public final class LinKvWorkload implements ObjectWorkload {
  private final RegisterWorkload same = new RegisterWorkload();

  @Override
  public String name() {
    return "lin-kv";
  }

  @Override
  public String summary() {
    return same.summary() + " (Maelstrom)";
  }

  @Override
  public Invocation read(long key) {
    return same.read(key);
  }

  @Override
  public Invocation change(long key, long fresh, long latest, Seed seed) {
    return same.change(key, fresh, latest, seed);
  }

  @Override
  public Checker checker(Options options) {
    return same.checker(options);
  }
}
