package minos.workload;

import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.Register;

/** Clients read and write a few registers; for stores without compare-and-set. */
public final class ReadWriteWorkload implements ObjectWorkload {
  @Override
  public String name() {
    return "read-write";
  }

  @Override
  public String summary() {
    return "reads and writes of a few registers, without compare-and-set";
  }

  @Override
  public Invocation read(long key) {
    return new Invocation("read", key, null);
  }

  @Override
  public Invocation change(long key, long fresh, long latest, Seed seed) {
    return new Invocation("write", key, fresh);
  }

  @Override
  public Checker checker(Options options) {
    return new Linearizability(new Register());
  }
}
