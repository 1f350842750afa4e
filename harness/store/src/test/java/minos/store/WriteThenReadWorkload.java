package minos.store;

import minos.check.Checker;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.run.Workload;

/** Stands for the workloads of the application: a description is refused if no workload fits it. */
public final class WriteThenReadWorkload implements Workload {
  @Override
  public String name() {
    return "read-write";
  }

  @Override
  public String summary() {
    return "writes a register, and reads it";
  }

  @Override
  public Generator generator(Options options) {
    return Generators.once(new Invocation("write", 0L, 1L));
  }

  @Override
  public Generator finalGenerator(Options options) {
    return Generators.once(new Invocation("read", 0L, null));
  }

  @Override
  public Checker checker(Options options) {
    throw new UnsupportedOperationException("tests of whole runs belong to the application");
  }
}
