package minos.workload;

import java.util.stream.LongStream;
import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.generate.Generator;
import minos.generate.Generators;
import minos.model.FencedLock;

/**
 * Clients acquire, release and read a few locks; checks that a lock has at most one holder and that
 * its fencing tokens grow.
 */
public final class LockWorkload extends NamedWorkload {
  private static final double READS = 0.3;

  public LockWorkload() {
    super("lock", "a few locks with fencing tokens: acquire, release, read");
  }

  @Override
  public Generator generator(Options options) {
    return LockOperationGenerator.of(options, READS);
  }

  @Override
  public Generator finalGenerator(Options options) {
    return Generators.each(
        LongStream.range(0, options.keys()).mapToObj(LockOperationGenerator::read).toList());
  }

  @Override
  public Checker checker(Options options) {
    return new Linearizability(new FencedLock());
  }
}
