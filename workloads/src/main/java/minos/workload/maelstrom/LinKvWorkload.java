package minos.workload.maelstrom;

import minos.check.Checker;
import minos.workload.ObjectOperationGenerator;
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
  public ObjectOperationGenerator.Kind kind() {
    return same.kind();
  }

  @Override
  public Checker checker(Options options) {
    return same.checker(options);
  }
}
