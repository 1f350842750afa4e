package minos.workload;

import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.Register;

/** Clients read and write a few registers; for stores without compare-and-set. */
public final class ReadWriteWorkload extends ObjectWorkload {
  public ReadWriteWorkload() {
    super(
        "read-write",
        "reads and writes of a few registers, without compare-and-set",
        new Register());
  }

  @Override
  public Invocation read(long key) {
    return new Invocation("read", key, null);
  }

  @Override
  public Invocation change(long key, long fresh, long latest, Seed seed) {
    return new Invocation("write", key, fresh);
  }
}
