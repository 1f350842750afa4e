package minos.workload;

import java.util.List;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.CasRegister;

/**
 * Clients read, write and compare-and-set a few registers; half of the updates are
 * compare-and-sets.
 */
public class RegisterWorkload extends ObjectWorkload {
  public RegisterWorkload() {
    this("register", "");
  }

  /** The same workload under another name, with a remark after its summary. */
  protected RegisterWorkload(String name, String remark) {
    super(
        name, "reads, writes and compare-and-sets of a few registers" + remark, new CasRegister());
  }

  @Override
  public Invocation read(long key) {
    return new Invocation("read", key, null);
  }

  @Override
  public Invocation change(long key, long fresh, long latest, Seed seed) {
    return seed.child("cas").flip() && latest != 0
        ? new Invocation("cas", key, List.of(latest, fresh))
        : new Invocation("write", key, fresh);
  }
}
