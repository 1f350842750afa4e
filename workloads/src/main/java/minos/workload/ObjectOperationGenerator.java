package minos.workload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import minos.generate.Generator;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.run.Workload;
import minos.run.WorkloadSettings;

/**
 * Generates random reads and changes of a few objects of one kind.
 *
 * <p>All values are unique, so that a read shows which change it saw, and a counterexample has few
 * operations.
 *
 * @param nextValue the next unused value
 * @param objects objects in use, with their changes so far
 * @param isSurging whether all operations concern the first object
 */
record ObjectOperationGenerator(
    ObjectWorkload workload,
    Seed seed,
    Shape shape,
    long nextValue,
    List<ActiveObject> objects,
    boolean isSurging)
    implements Generator {
  /** After this many changes, a growing object is read half as often as a new one. */
  private static final double READ_HALVING_CHANGES = 50;

  /**
   * The number of changes after which a new object replaces a growing one, since reads of large
   * objects would take most of the run. Runs of a few minutes never get there.
   */
  static final long CHANGES_MAX = 2_000;

  /** Limits how far back reads go among the objects that an active object has replaced. */
  private static final int MAX_READ_LOOKBACK = 12;

  /**
   * The fixed parameters of the generator.
   *
   * @param concurrency number of clients; after an unknown outcome, a client's process number grows
   *     by this much
   * @param changesPerKey see {@link WorkloadSettings#CHANGES_PER_KEY}; 0 if there is no such limit
   */
  record Shape(int concurrency, int changesPerKey) {}

  /**
   * The changes that clients have requested for one object, whatever their outcome.
   *
   * @param latestValue value of the last change; 0 if there is none
   */
  record ActiveObject(long key, long changes, long latestValue) {}

  /** Creates an endless generator of operations. */
  static Generator of(Workload.Options options, ObjectWorkload workload) {
    return new ObjectOperationGenerator(
        workload,
        new Seed(options.seed()),
        new Shape(
            options.concurrency(), options.settings().count(WorkloadSettings.CHANGES_PER_KEY, 0)),
        1,
        LongStream.range(0, options.keys()).mapToObj(key -> new ActiveObject(key, 0, 0)).toList(),
        false);
  }

  /**
   * Creates a read of every object by one client or, with {@link ReadsAfterWrites}, by several; the
   * runner repeats a read until it succeeds.
   */
  static Generator finalReads(Workload.Options options, ObjectWorkload workload) {
    int readers = 1 + options.settings().count(ReadsAfterWrites.SETTING, 0);
    return Generators.each(
        LongStream.range(0, options.keys())
            .boxed()
            .flatMap(key -> Collections.nCopies(readers, workload.reads().apply(key)).stream())
            .toList());
  }

  @Override
  public Next next(Context context) {
    int slot = isSurging ? 0 : seed.child("key").below(objects.size());
    return isNextRead(context, objects.get(slot).changes) ? read(slot) : change(slot);
  }

  @Override
  public Generator surge(int factor) {
    return new ObjectOperationGenerator(workload, seed, shape, nextValue, objects, factor > 1);
  }

  /**
   * Whether the next operation is a read: half of them are.
   *
   * <p>Growing objects are read more and more rarely, so that the size of the history stays linear.
   * For other objects, one process in three only reads: a client that also writes leaves a
   * partitioned leader at its first write, and would never see its stale reads.
   */
  private boolean isNextRead(Context context, long changes) {
    return workload.grows()
        ? seed.child("reads").uniform() < 0.5 / (1 + changes / READ_HALVING_CHANGES)
        : isReadOnlyClient(context, shape.concurrency) || seed.child("reads").flip();
  }

  /**
   * Whether the requesting process is a read-only client; this applies only to objects that do not
   * grow.
   */
  static boolean isReadOnlyClient(Context context, int concurrency) {
    return concurrency > 1 && context.process() % concurrency % 3 == 0;
  }

  private Next read(int slot) {
    return new Next.Invoke(
        workload.reads().apply(keyToRead(objects.get(slot).key)),
        new ObjectOperationGenerator(workload, seed.next(), shape, nextValue, objects, isSurging));
  }

  /** Half of the reads are of replaced objects, mostly of the latest ones. */
  private long keyToRead(long inUse) {
    if (shape.changesPerKey == 0 || seed.child("replaced").flip()) {
      return inUse;
    }
    long generationsBack = (long) Math.pow(MAX_READ_LOOKBACK, seed.child("back").uniform());
    return inUse - Math.min(generationsBack, inUse / objects.size()) * objects.size();
  }

  private Next change(int slot) {
    ActiveObject before = objects.get(slot);
    boolean shouldReplace =
        shape.changesPerKey > 0
            ? seed.child("last").below(shape.changesPerKey) == 0
            : workload.grows() && before.changes + 1 == CHANGES_MAX;
    List<ActiveObject> after = new ArrayList<>(objects);
    after.set(
        slot,
        shouldReplace
            ? new ActiveObject(before.key + objects.size(), 0, 0)
            : new ActiveObject(before.key, before.changes + 1, nextValue));
    return new Next.Invoke(
        workload.changes().draw(before.key, nextValue, before.latestValue, seed),
        new ObjectOperationGenerator(
            workload, seed.next(), shape, nextValue + 1, after, isSurging));
  }
}
