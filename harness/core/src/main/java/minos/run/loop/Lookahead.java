package minos.run.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;

/**
 * Lists the operations that a generator would start; generators have no side effects, so they can
 * be evaluated ahead of time.
 */
final class Lookahead {
  private Lookahead() {}

  /**
   * @param process gives the process that asks for an operation, from the number of earlier ones
   * @param stepsMax how often the generator is asked at most
   */
  static List<Invocation> of(
      Generator generator, long startNanos, IntUnaryOperator process, int stepsMax) {
    List<Invocation> found = new ArrayList<>();
    Generator left = generator;
    long nanos = startNanos;
    for (int step = 0; step < stepsMax; step++) {
      switch (left.next(new Generator.Context(nanos, process.applyAsInt(found.size())))) {
        case Next.Invoke(Invocation invocation, Generator rest) -> {
          found.add(invocation);
          left = rest;
        }
        case Next.Wait(long until, Generator rest) -> {
          nanos = Math.max(nanos, until);
          left = rest;
        }
        case Next.Done() -> {
          return found;
        }
      }
    }
    return found;
  }
}
