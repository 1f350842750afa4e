package minos.workload;

import java.util.List;
import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.CasRegister;

/**
 * Clients read, write and compare-and-set a few registers; half of the updates are
 * compare-and-sets.
 */
public class RegisterWorkload implements ObjectWorkload {
  @Override
  public String name() {
    return "register";
  }

  @Override
  public String summary() {
    return "reads, writes and compare-and-sets of a few registers";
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

  @Override
  public Checker checker(Options options) {
    return new Linearizability(new CasRegister());
  }
}
