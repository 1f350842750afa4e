package minos.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.ComposedChecker;
import minos.check.Verdict;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.history.Columns;
import minos.history.History;
import minos.history.Op;
import minos.run.Workload;
import minos.run.Workload.Options;
import org.jspecify.annotations.Nullable;

/**
 * Mixes several object kinds, so that one run can find stale reads and lost, duplicated or
 * reordered updates.
 *
 * <p>An object's kind is {@code key % KINDS.size()}. Stored histories rely on this, so the list of
 * kinds must not change.
 */
public final class MixedWorkload {
  private static final List<Workload> KINDS =
      List.of(
          ObjectWorkloads.CAS_REGISTER,
          ObjectWorkloads.LIST_APPEND,
          QueueWorkload.QUEUES,
          ObjectWorkloads.COUNTER);

  /** The indexes in {@link #KINDS} of registers and counters, which read-only clients use. */
  private static final List<Integer> READ_ONLY_CLIENT_KINDS = List.of(0, 3);

  public static final Workload MIXED =
      new DeclaredWorkload(
              "mixed",
              "registers, lists, queues and counters in the same run",
              MixedWorkload::generator,
              MixedWorkload::finalGenerator,
              MixedWorkload::checker)
          .withSettings(ObjectWorkloads.CAS_REGISTER.settings());

  private MixedWorkload() {}

  private static Generator generator(Options options) {
    List<Generator> generators =
        createPerKind(options, Workload::generator, RenumberingGenerator::new);
    return new RandomKindGenerator(
        new Seed(options.seed()).child("kind"), options.concurrency(), generators);
  }

  private static Generator finalGenerator(Options options) {
    List<Generator> generators =
        createPerKind(options, Workload::finalGenerator, RenumberingGenerator::new);
    return Generators.sequence(generators.toArray(Generator[]::new));
  }

  private static Checker checker(Options options) {
    return new ComposedChecker(
        "linearizable", createPerKind(options, Workload::checker, SingleKindChecker::new));
  }

  /**
   * Gets a generator or checker from each kind's workload, and restricts it to the objects of that
   * kind.
   */
  private static <T> List<T> createPerKind(
      Options options,
      BiFunction<Workload, Options, T> factory,
      BiFunction<Integer, T, T> restrictToKind) {
    return IntStream.range(0, KINDS.size())
        .mapToObj(kind ->
            restrictToKind.apply(
                kind, factory.apply(KINDS.get(kind), optionsForKind(options, kind))))
        .toList();
  }

  private static Options optionsForKind(Options options, int kind) {
    return new Options(
        Math.max(1, options.keys() / KINDS.size()),
        options.concurrency(),
        new Seed(options.seed()).child(KINDS.get(kind).name()).state(),
        options.isolation(),
        options.settings());
  }

  /** The kind of the object with this key, as an index in {@link #KINDS}. */
  private static int kindOf(@Nullable Object key) {
    return key instanceof Long number ? (int) (number % KINDS.size()) : 0;
  }

  /**
   * Draws each operation from a random kind's generator. Some clients only read, so that they stay
   * at their server: a write can be redirected to another one. These clients use only registers and
   * counters, since the generators of the other kinds would make them write.
   */
  private record RandomKindGenerator(Seed seed, int concurrency, List<Generator> generators)
      implements Generator {
    @Override
    public Next next(Context context) {
      int kind =
          ObjectOperationGenerator.isReadOnlyClient(context, concurrency)
              ? seed.pick(READ_ONLY_CLIENT_KINDS)
              : seed.below(generators.size());
      return switch (generators.get(kind).next(context)) {
        case Next.Invoke(Invocation invocation, Generator rest) ->
            new Next.Invoke(
                invocation,
                new RandomKindGenerator(seed.next(), concurrency, withGenerator(kind, rest)));
        case Next.Wait(long until, Generator rest) ->
            new Next.Wait(
                until, new RandomKindGenerator(seed, concurrency, withGenerator(kind, rest)));
        case Next.Done done -> done;
      };
    }

    private List<Generator> withGenerator(int kind, Generator rest) {
      List<Generator> changed = new ArrayList<>(generators);
      changed.set(kind, rest);
      return List.copyOf(changed);
    }

    @Override
    public List<Invocation> after(Invocation succeeded) {
      return generators.get(kindOf(succeeded.key())).after(succeeded);
    }

    @Override
    public Generator surge(int factor) {
      return new RandomKindGenerator(
          seed,
          concurrency,
          generators.stream().map(generator -> generator.surge(factor)).toList());
    }
  }

  /** Maps keys to {@code key * KINDS.size() + kind}, so that kinds share no key. */
  private record RenumberingGenerator(int kind, Generator generator) implements Generator {
    @Override
    public Next next(Context context) {
      return switch (generator.next(context)) {
        case Next.Invoke(Invocation invocation, Generator rest) ->
            new Next.Invoke(renumbered(invocation), new RenumberingGenerator(kind, rest));
        case Next.Wait(long until, Generator rest) ->
            new Next.Wait(until, new RenumberingGenerator(kind, rest));
        case Next.Done done -> done;
      };
    }

    @Override
    public List<Invocation> after(Invocation succeeded) {
      long key = (Long) Objects.requireNonNull(succeeded.key());
      long originalKey = key / KINDS.size();
      return generator.after(withKey(succeeded, originalKey)).stream()
          .map(this::renumbered)
          .toList();
    }

    @Override
    public Generator surge(int factor) {
      return new RenumberingGenerator(kind, generator.surge(factor));
    }

    private Invocation renumbered(Invocation invocation) {
      long key = (Long) Objects.requireNonNull(invocation.key());
      return withKey(invocation, key * KINDS.size() + kind);
    }

    private static Invocation withKey(Invocation invocation, long key) {
      return new Invocation(invocation.f(), key, invocation.value(), invocation.extra());
    }
  }

  /** Checks only the objects of one kind. */
  private record SingleKindChecker(int kind, Checker checker) implements Checker {
    @Override
    public String name() {
      return checker.name();
    }

    @Override
    public Verdict check(Columns history, Budget budget) {
      List<Op> ops = new ArrayList<>();
      history.forEachOp(op -> {
        if (!op.isByNemesis() && kindOf(op.key()) == kind) {
          ops.add(op);
        }
      });
      return checker.check(Columns.of(new History(ops)), budget);
    }
  }
}
