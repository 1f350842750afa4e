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
 * @param fresh the next unused value
 * @param objects objects in use, with their changes so far
 * @param isSurging whether all operations concern the first object
 */
record ObjectOperationGenerator(
    ObjectWorkload workload,
    Seed seed,
    Shape shape,
    long fresh,
    List<Asked> objects,
    boolean isSurging)
    implements Generator {
  /** After this many changes, a growing object is read half as often as a new one. */
  private static final double HALF_AS_OFTEN = 50;

  /**
   * The number of changes after which a new object replaces a growing one, since reads of large
   * objects would take most of the run. Runs of a few minutes never get there.
   */
  static final long CHANGES_MAX = 2_000;

  /** How many of the objects that each one has replaced are still read. */
  private static final int REPLACED_READ = 12;

  /**
   * @param concurrency number of clients; after an unknown outcome, a client's process number grows
   *     by this much
   * @param changesPerKey see {@link WorkloadSettings#CHANGES_PER_KEY}; 0 if there is no such limit
   */
  record Shape(int concurrency, int changesPerKey) {}

  /**
   * The changes that clients have requested for one object, whatever their outcome.
   *
   * @param latest value of the last change; 0 if there is none
   */
  record Asked(long key, long changes, long latest) {}

  /** Creates an endless generator of operations. */
  static Generator of(Workload.Options options, ObjectWorkload workload) {
    return new ObjectOperationGenerator(
        workload,
        new Seed(options.seed()),
        new Shape(
            options.concurrency(), options.settings().count(WorkloadSettings.CHANGES_PER_KEY, 0)),
        1,
        LongStream.range(0, options.keys()).mapToObj(key -> new Asked(key, 0, 0)).toList(),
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
    int place = isSurging ? 0 : seed.child("key").below(objects.size());
    return reads(context, objects.get(place).changes) ? read(place) : change(place);
  }

  @Override
  public Generator surge(int factor) {
    return new ObjectOperationGenerator(workload, seed, shape, fresh, objects, factor > 1);
  }

  /**
   * Whether the next operation is a read: half of them are.
   *
   * <p>Growing objects are read more and more rarely, so that the size of the history stays linear.
   * For other objects, one process in three only reads: a client that also writes leaves a
   * partitioned leader at its first write, and would never see its stale reads.
   */
  private boolean reads(Context context, long changes) {
    return workload.grows()
        ? seed.child("reads").uniform() < 0.5 / (1 + changes / HALF_AS_OFTEN)
        : onlyReads(context, shape.concurrency) || seed.child("reads").flip();
  }

  /** Whether the process that needs an operation never changes an object that does not grow. */
  static boolean onlyReads(Context context, int concurrency) {
    return concurrency > 1 && context.process() % concurrency % 3 == 0;
  }

  private Next read(int place) {
    return new Next.Invoke(
        workload.reads().apply(keyToRead(objects.get(place).key)),
        new ObjectOperationGenerator(workload, seed.next(), shape, fresh, objects, isSurging));
  }

  /** Half of the reads are of replaced objects, mostly of the latest ones. */
  private long keyToRead(long inUse) {
    if (shape.changesPerKey == 0 || seed.child("replaced").flip()) {
      return inUse;
    }
    long back = (long) Math.pow(REPLACED_READ, seed.child("back").uniform());
    return inUse - Math.min(back, inUse / objects.size()) * objects.size();
  }

  private Next change(int place) {
    Asked before = objects.get(place);
    boolean isFull =
        shape.changesPerKey > 0
            ? seed.child("last").below(shape.changesPerKey) == 0
            : workload.grows() && before.changes + 1 == CHANGES_MAX;
    List<Asked> after = new ArrayList<>(objects);
    after.set(
        place,
        isFull
            ? new Asked(before.key + objects.size(), 0, 0)
            : new Asked(before.key, before.changes + 1, fresh));
    return new Next.Invoke(
        workload.changes().draw(before.key, fresh, before.latest, seed),
        new ObjectOperationGenerator(workload, seed.next(), shape, fresh + 1, after, isSurging));
  }
}
