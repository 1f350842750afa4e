package minos.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import minos.generate.Generator.Context;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;

/**
 * Factories and combinators for generators. Generators are immutable: each step returns the {@code
 * rest}, a generator of the remaining operations; times are nanoseconds.
 */
public final class Generators {
  /** How far {@link #stagger} may fall behind before it skips the missed operations. */
  static final long CATCH_UP_NANOS = 10_000_000;

  private Generators() {}

  /** Draws the n-th operation of an endless generator. */
  @FunctionalInterface
  public interface Draw {
    /**
     * Returns the n-th operation; the same number always gives the same operation.
     *
     * @param number number of earlier operations, for unique values
     */
    Invocation at(long number, Seed seed);
  }

  /**
   * A generator and its weight for {@link #mix}.
   *
   * @param weight frequency relative to the others; at least 1
   */
  public record Weighted(int weight, Generator generator) {}

  /** Creates a generator without operations. */
  public static Generator nothing() {
    return context -> new Next.Done();
  }

  /** Creates a generator with one operation. */
  public static Generator once(Invocation invocation) {
    return context -> new Next.Invoke(invocation, nothing());
  }

  /** Creates a generator with these operations in this order. */
  public static Generator each(List<Invocation> invocations) {
    return invocations.isEmpty()
        ? nothing()
        : context ->
            new Next.Invoke(
                invocations.getFirst(), each(invocations.subList(1, invocations.size())));
  }

  /** Creates an endless generator that draws each operation at random. */
  public static Generator draw(Seed seed, Draw draw) {
    return new Drawn(/* number= */ 0, seed, draw);
  }

  /** Repeats a generator endlessly; ends only if it has no operation at all. */
  public static Generator repeat(Generator generator) {
    return new Repeated(generator, generator, /* isAtStart= */ true);
  }

  /** Runs several generators, one after the other. */
  public static Generator sequence(Generator... generators) {
    return new Sequence(List.of(generators));
  }

  /** Takes each operation from a randomly chosen generator; ends when all have ended. */
  public static Generator mix(Seed seed, List<Weighted> choices) {
    for (Weighted choice : choices) {
      if (choice.weight() < 1) {
        throw new IllegalArgumentException("a weight must be at least 1, not " + choice.weight());
      }
    }
    return new Mixed(seed, List.copyOf(choices));
  }

  /** Ends a generator after this number of operations. */
  public static Generator limit(long count, Generator generator) {
    return context ->
        count <= 0
            ? new Next.Done()
            : switch (generator.next(context)) {
              case Next.Invoke(Invocation invocation, Generator rest) ->
                  new Next.Invoke(invocation, limit(count - 1, rest));
              case Next.Wait(long until, Generator rest) ->
                  new Next.Wait(until, limit(count, rest));
              case Next.Done done -> done;
            };
  }

  /** Ends a generator at this time, in nanoseconds since the run began. */
  public static Generator until(long endNanos, Generator generator) {
    return context ->
        context.nanos() >= endNanos
            ? new Next.Done()
            : switch (generator.next(context)) {
              case Next.Invoke(Invocation invocation, Generator rest) ->
                  new Next.Invoke(invocation, until(endNanos, rest));
              case Next.Wait(long until, Generator rest) ->
                  new Next.Wait(Math.min(until, endNanos), until(endNanos, rest));
              case Next.Done done -> done;
            };
  }

  /** Starts a generator this long after its first call. */
  public static Generator delay(long nanos, Generator generator) {
    return context -> {
      long startNanos = context.nanos() + nanos;
      return new Next.Wait(startNanos, from(startNanos, generator));
    };
  }

  /** Starts a generator at this time, in nanoseconds since the run began. */
  public static Generator from(long beginNanos, Generator generator) {
    return context ->
        context.nanos() < beginNanos
            ? new Next.Wait(beginNanos, from(beginNanos, generator))
            : generator.next(context);
  }

  /**
   * Limits the combined rate of all processes, with random gaps in [0, 2 * mean). Catches up after
   * a short stall. After a long stall, skips ahead to avoid a burst.
   */
  public static Generator stagger(Seed seed, long meanNanos, Generator generator) {
    return new Staggered(
        seed, meanNanos, /* factor= */ 1, /* dueNanos= */ OptionalLong.empty(), generator);
  }

  private static Next mapRest(Next next, UnaryOperator<Generator> wrapper) {
    return switch (next) {
      case Next.Invoke(Invocation invocation, Generator rest) ->
          new Next.Invoke(invocation, wrapper.apply(rest));
      case Next.Wait(long until, Generator rest) -> new Next.Wait(until, wrapper.apply(rest));
      case Next.Done done -> done;
    };
  }

  private record Drawn(long number, Seed seed, Draw draw) implements Generator {
    @Override
    public Next next(Context context) {
      return new Next.Invoke(draw.at(number, seed), new Drawn(number + 1, seed.next(), draw));
    }
  }

  /**
   * Runs {@code original} again and again, until a pass yields no operation.
   *
   * @param isAtStart whether the current pass has yielded no operation yet
   */
  private record Repeated(Generator original, Generator rest, boolean isAtStart)
      implements Generator {
    @Override
    public Next next(Context context) {
      return switch (rest.next(context)) {
        case Next.Invoke(Invocation invocation, Generator newRest) ->
            new Next.Invoke(invocation, new Repeated(original, newRest, /* isAtStart= */ false));
        case Next.Wait(long until, Generator newRest) ->
            new Next.Wait(until, new Repeated(original, newRest, isAtStart));
        case Next.Done done ->
            isAtStart
                ? done
                : new Repeated(original, original, /* isAtStart= */ true).next(context);
      };
    }
  }

  private record Sequence(List<Generator> generators) implements Generator {
    @Override
    public Next next(Context context) {
      for (int i = 0; i < generators.size(); i++) {
        List<Generator> later = generators.subList(i + 1, generators.size());
        Next next = generators.get(i).next(context);
        if (!(next instanceof Next.Done)) {
          return mapRest(next, rest -> followedBy(rest, later));
        }
      }
      return new Next.Done();
    }

    private static Generator followedBy(Generator first, List<Generator> later) {
      List<Generator> all = new ArrayList<>(later.size() + 1);
      all.add(first);
      all.addAll(later);
      return new Sequence(all);
    }
  }

  private record Mixed(Seed seed, List<Weighted> choices) implements Generator {
    @Override
    public Next next(Context context) {
      if (choices.isEmpty()) {
        return new Next.Done();
      }
      int chosen = choose();
      return switch (choices.get(chosen).generator().next(context)) {
        case Next.Invoke(Invocation invocation, Generator rest) ->
            new Next.Invoke(invocation, new Mixed(seed.next(), withGeneratorAt(chosen, rest)));
        // Keep this choice until the wait is over: the seed does not advance.
        case Next.Wait(long until, Generator rest) ->
            new Next.Wait(until, new Mixed(seed, withGeneratorAt(chosen, rest)));
        case Next.Done done -> new Mixed(seed.next(), withoutGeneratorAt(chosen)).next(context);
      };
    }

    private int choose() {
      int remainder = seed.below(choices.stream().mapToInt(Weighted::weight).sum());
      int chosen = 0;
      while (remainder >= choices.get(chosen).weight()) {
        remainder -= choices.get(chosen).weight();
        chosen++;
      }
      return chosen;
    }

    private List<Weighted> withGeneratorAt(int chosen, Generator rest) {
      List<Weighted> changed = new ArrayList<>(choices);
      changed.set(chosen, new Weighted(choices.get(chosen).weight(), rest));
      return changed;
    }

    private List<Weighted> withoutGeneratorAt(int chosen) {
      List<Weighted> changed = new ArrayList<>(choices);
      changed.remove(chosen);
      return changed;
    }
  }

  /**
   * Paces a generator with random intervals.
   *
   * @param factor the rate multiplier of the current surge (a burst of load around a fault); 1
   *     without a surge
   * @param dueNanos when the next operation is due; empty for immediately
   */
  private record Staggered(
      Seed seed, long meanNanos, int factor, OptionalLong dueNanos, Generator generator)
      implements Generator {
    @Override
    public Next next(Context context) {
      long due = dueNanos.orElse(context.nanos());
      if (context.nanos() < due) {
        return new Next.Wait(due, this);
      }
      return switch (generator.next(context)) {
        case Next.Invoke(Invocation invocation, Generator rest) ->
            new Next.Invoke(
                invocation,
                new Staggered(
                    seed.next(), meanNanos, factor, OptionalLong.of(nextDue(due, context)), rest));
        case Next.Wait(long until, Generator rest) ->
            new Next.Wait(
                until, new Staggered(seed, meanNanos, factor, OptionalLong.of(due), rest));
        case Next.Done done -> done;
      };
    }

    @Override
    public Generator last() {
      return generator.last();
    }

    @Override
    public List<Invocation> after(Invocation succeeded) {
      return generator.after(succeeded);
    }

    /**
     * Clears the due time if the rate rises, so that a surge starts at once. At the usual rate, the
     * next operation might be due only after the surge.
     */
    @Override
    public Generator surge(int newFactor) {
      OptionalLong due = newFactor > factor ? OptionalLong.empty() : dueNanos;
      return new Staggered(seed, meanNanos, newFactor, due, generator.surge(newFactor));
    }

    private long nextDue(long due, Context context) {
      long gap = seed.between(0, 2 * meanNanos) / factor;
      return Math.max(due, context.nanos() - CATCH_UP_NANOS) + gap;
    }
  }
}
