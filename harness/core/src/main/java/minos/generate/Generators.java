package minos.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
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
    return new Repeated(generator, generator, /* isAtStart= */ true, nothing());
  }

  /** Runs several generators, one after the other. */
  public static Generator sequence(Generator... generators) {
    return new Sequence(List.of(generators), /* current= */ 0);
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
    return new DecoratedGenerator(
        generator,
        (inner, context) -> {
          Next next = count <= 0 ? new Next.Done() : inner.next(context);
          return mapRest(
              next, rest -> limit(next instanceof Next.Invoke ? count - 1 : count, rest));
        });
  }

  /** Ends a generator at this time, in nanoseconds since the run began. */
  public static Generator until(long endNanos, Generator generator) {
    return new DecoratedGenerator(
        generator,
        (inner, context) -> {
          Next next = context.nanos() >= endNanos ? new Next.Done() : inner.next(context);
          return next instanceof Next.Wait(long until, Generator rest)
              ? new Next.Wait(Math.min(until, endNanos), until(endNanos, rest))
              : mapRest(next, rest -> until(endNanos, rest));
        });
  }

  /** Starts a generator this long after its first call. */
  public static Generator delay(long nanos, Generator generator) {
    return new DecoratedGenerator(
        generator,
        (inner, context) -> {
          long startNanos = context.nanos() + nanos;
          return new Next.Wait(startNanos, from(startNanos, inner));
        });
  }

  /** Starts a generator at this time, in nanoseconds since the run began. */
  public static Generator from(long beginNanos, Generator generator) {
    return new DecoratedGenerator(
        generator,
        (inner, context) ->
            context.nanos() < beginNanos
                ? new Next.Wait(beginNanos, from(beginNanos, inner))
                : inner.next(context));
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
   * @param endedPass the previous pass as it ended, for its final reads
   */
  private record Repeated(
      Generator original, Generator rest, boolean isAtStart, Generator endedPass)
      implements Generator {
    @Override
    public Next next(Context context) {
      return switch (rest.next(context)) {
        case Next.Invoke(Invocation invocation, Generator newRest) ->
            new Next.Invoke(
                invocation, new Repeated(original, newRest, /* isAtStart= */ false, endedPass));
        case Next.Wait(long until, Generator newRest) ->
            new Next.Wait(until, new Repeated(original, newRest, isAtStart, endedPass));
        case Next.Done done ->
            isAtStart
                ? done
                : new Repeated(original, original, /* isAtStart= */ true, rest).next(context);
      };
    }

    @Override
    public Generator last() {
      return lastOfAll(Stream.of(endedPass, rest));
    }

    @Override
    public List<Invocation> after(Invocation succeeded) {
      return rest.after(succeeded);
    }

    @Override
    public Generator surge(int factor) {
      return new Repeated(original.surge(factor), rest.surge(factor), isAtStart, endedPass);
    }
  }

  private static Generator lastOfAll(Stream<Generator> generators) {
    return sequence(generators.map(Generator::last).toArray(Generator[]::new));
  }

  /** An operation does not say which generator made it, so the first one with follow-ups counts. */
  private static List<Invocation> firstFollowUps(
      Stream<Generator> generators, Invocation succeeded) {
    return generators
        .map(it -> it.after(succeeded))
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** The generators before {@code current} have ended, and stay for their final reads. */
  private record Sequence(List<Generator> generators, int current) implements Generator {
    @Override
    public Next next(Context context) {
      for (int i = current; i < generators.size(); i++) {
        int index = i;
        Next next = generators.get(index).next(context);
        if (!(next instanceof Next.Done)) {
          return mapRest(next, rest -> continuedAt(index, rest));
        }
      }
      return new Next.Done();
    }

    private Generator continuedAt(int index, Generator rest) {
      List<Generator> changed = new ArrayList<>(generators);
      changed.set(index, rest);
      return new Sequence(changed, index);
    }

    @Override
    public Generator last() {
      return lastOfAll(generators.stream().limit(current + 1L));
    }

    @Override
    public List<Invocation> after(Invocation succeeded) {
      return generators.isEmpty() ? List.of() : generators.get(current).after(succeeded);
    }

    @Override
    public Generator surge(int factor) {
      return new Sequence(generators.stream().map(it -> it.surge(factor)).toList(), current);
    }
  }

  /** A generator that has ended gets the weight 0, and stays for its final reads. */
  private record Mixed(Seed seed, List<Weighted> choices) implements Generator {
    @Override
    public Next next(Context context) {
      if (choices.stream().allMatch(choice -> choice.weight() == 0)) {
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

    @Override
    public Generator last() {
      return lastOfAll(choices.stream().map(Weighted::generator));
    }

    @Override
    public List<Invocation> after(Invocation succeeded) {
      return firstFollowUps(choices.stream().map(Weighted::generator), succeeded);
    }

    @Override
    public Generator surge(int factor) {
      return new Mixed(
          seed,
          choices.stream()
              .map(it -> new Weighted(it.weight(), it.generator().surge(factor)))
              .toList());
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
      changed.set(chosen, new Weighted(0, choices.get(chosen).generator()));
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

  /**
   * Changes when another generator's operations start or end, and keeps its final reads, follow-ups
   * and surges.
   *
   * @param step computes {@link #next} from the other generator
   */
  private record DecoratedGenerator(Generator inner, BiFunction<Generator, Context, Next> step)
      implements Generator {
    @Override
    public Next next(Context context) {
      return step.apply(inner, context);
    }

    @Override
    public Generator last() {
      return inner.last();
    }

    @Override
    public List<Invocation> after(Invocation succeeded) {
      return inner.after(succeeded);
    }

    @Override
    public Generator surge(int factor) {
      return new DecoratedGenerator(inner.surge(factor), step);
    }
  }
}
