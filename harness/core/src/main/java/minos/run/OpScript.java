package minos.run;

import java.util.List;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.history.Op;

/**
 * The operations of an earlier run, to be replayed with the same times and clients. An invocation's
 * process is its zero-based client index.
 *
 * @param load the operations of the load phase, ordered by time; an operation waits if its client
 *     is busy
 * @param finalOps final reads, in order, each repeated until it succeeds; their times and processes
 *     are ignored
 */
public record OpScript(List<Op> load, List<Op> finalOps) {
  public OpScript {
    load = List.copyOf(load);
    finalOps = List.copyOf(finalOps);
  }

  /** The number of clients. */
  int clientCount() {
    return load.stream().mapToInt(Op::process).max().orElse(0) + 1;
  }

  /** A copy that is slower by this factor. */
  OpScript slowedBy(int factor) {
    return new OpScript(
        load.stream().map(op -> withTime(op, factor * op.time())).toList(), finalOps);
  }

  private static Op withTime(Op original, long nanos) {
    return invocation(original).op(original.index(), nanos, original.process());
  }

  Generator finalReads() {
    return Generators.each(finalOps.stream().map(OpScript::invocation).toList());
  }

  public static Invocation invocation(Op op) {
    return new Invocation(op.f(), op.key(), op.value(), op.extra());
  }
}
