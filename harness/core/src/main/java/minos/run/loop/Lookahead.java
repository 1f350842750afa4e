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
   * Returns the operations that the generator would start.
   *
   * @param process maps an operation's index to its process
   * @param stepsMax the maximum number of calls to the generator
   */
  static List<Invocation> peekOperations(
      Generator generator, long startNanos, IntUnaryOperator process, int stepsMax) {
    List<Invocation> invocations = new ArrayList<>();
    Generator remaining = generator;
    long nowNanos = startNanos;
    for (int step = 0; step < stepsMax; step++) {
      switch (remaining.next(
          new Generator.Context(nowNanos, process.applyAsInt(invocations.size())))) {
        case Next.Invoke(Invocation invocation, Generator rest) -> {
          invocations.add(invocation);
          remaining = rest;
        }
        case Next.Wait(long untilNanos, Generator rest) -> {
          nowNanos = Math.max(nowNanos, untilNanos);
          remaining = rest;
        }
        case Next.Done() -> {
          return invocations;
        }
      }
    }
    return invocations;
  }
}
