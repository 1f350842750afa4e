package minos.workload;

import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.KeyValue;

/** Clients get, put and delete several keys; for stores without compare-and-set. */
public final class ReadWriteDeleteWorkload extends ObjectWorkload {
  /** One in this many changes is a delete. */
  private static final int DELETES_ONE_IN = 4;

  public ReadWriteDeleteWorkload() {
    super(
        "read-write-delete",
        "gets, puts and deletes of several keys, without compare-and-set",
        new KeyValue());
  }

  @Override
  public Invocation read(long key) {
    return new Invocation("get", key, null);
  }

  @Override
  public Invocation change(long key, long fresh, long latest, Seed seed) {
    return latest != 0 && seed.child("delete").below(DELETES_ONE_IN) == 0
        ? new Invocation("delete", key, null)
        : new Invocation("put", key, fresh);
  }
}
