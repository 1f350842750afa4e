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
    Parameters parameters,
    long nextValue,
    List<ActiveObject> objects,
    boolean isSurging)
    implements Generator {
  /** After this many changes, a growing object is read half as often as a new one. */
  private static final double READ_HALVING_CHANGES = 50;

  /**
   * A growing object is replaced after this many changes, since reads of large objects would
   * dominate the run. Runs of a few minutes never reach this limit.
   */
  static final long CHANGES_MAX = 2_000;

  /** Limits how many generations of replaced objects a read goes back. */
  private static final int MAX_READ_LOOKBACK = 12;

  /**
   * The fixed parameters of the generator.
   *
   * @param concurrency number of clients; after an unknown outcome, a client's process number grows
   *     by this much
   * @param changesPerKey see {@link WorkloadSettings#CHANGES_PER_KEY}; 0 if there is no such limit
   */
  record Parameters(int concurrency, int changesPerKey) {}

  /**
   * The changes that clients have requested for one object, whatever their outcome.
   *
   * @param latestValue value of the last change; 0 if there is none
   */
  record ActiveObject(long key, long changeCount, long latestValue) {}

  /** Creates an endless generator of operations. */
  static Generator of(Workload.Options options, ObjectWorkload workload) {
    return new ObjectOperationGenerator(
        workload,
        new Seed(options.seed()),
        new Parameters(
            options.concurrency(), options.settings().count(WorkloadSettings.CHANGES_PER_KEY, 0)),
        1,
        LongStream.range(0, options.keys()).mapToObj(key -> new ActiveObject(key, 0, 0)).toList(),
        false);
  }

  /**
   * Reads every object once, or several times with {@link ReadsAfterWrites}; the runner retries a
   * read until it succeeds.
   */
  static Generator finalReads(Workload.Options options, ObjectWorkload workload) {
    int readers = 1 + options.settings().count(ReadsAfterWrites.SETTING, 0);
    return Generators.each(
        LongStream.range(0, options.keys())
            .boxed()
            .flatMap(
                key -> Collections.nCopies(readers, workload.readFactory().apply(key)).stream())
            .toList());
  }

  @Override
  public Next next(Context context) {
    int slot = isSurging ? 0 : seed.child("key").below(objects.size());
    return shouldRead(context, objects.get(slot).changeCount) ? read(slot) : change(slot);
  }

  @Override
  public Generator surge(int factor) {
    return new ObjectOperationGenerator(workload, seed, parameters, nextValue, objects, factor > 1);
  }

  /**
   * Whether the next operation is a read, by default with probability 1/2.
   *
   * <p>Growing objects are read ever more rarely, so that the history's size stays linear. For
   * other objects, one process in three only reads: a client that also writes leaves a partitioned
   * leader at its first write, and would never see that leader's stale reads.
   */
  private boolean shouldRead(Context context, long changeCount) {
    return workload.objectsGrow()
        ? seed.child("reads").uniform() < 0.5 / (1 + changeCount / READ_HALVING_CHANGES)
        : isReadOnlyClient(context, parameters.concurrency) || seed.child("reads").flip();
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
        workload.readFactory().apply(keyToRead(objects.get(slot).key)),
        new ObjectOperationGenerator(
            workload, seed.next(), parameters, nextValue, objects, isSurging));
  }

  /** Half of the reads target replaced objects, mostly recent ones. */
  private long keyToRead(long activeKey) {
    if (parameters.changesPerKey == 0 || seed.child("replaced").flip()) {
      return activeKey;
    }
    long generationsBack = (long) Math.pow(MAX_READ_LOOKBACK, seed.child("back").uniform());
    return activeKey - Math.min(generationsBack, activeKey / objects.size()) * objects.size();
  }

  private Next change(int slot) {
    ActiveObject before = objects.get(slot);
    boolean shouldReplace =
        parameters.changesPerKey > 0
            ? seed.child("last").below(parameters.changesPerKey) == 0
            : workload.objectsGrow() && before.changeCount + 1 == CHANGES_MAX;
    List<ActiveObject> after = new ArrayList<>(objects);
    after.set(
        slot,
        shouldReplace
            ? new ActiveObject(before.key + objects.size(), 0, 0)
            : new ActiveObject(before.key, before.changeCount + 1, nextValue));
    return new Next.Invoke(
        workload.changeFactory().draw(before.key, nextValue, before.latestValue, seed),
        new ObjectOperationGenerator(
            workload, seed.next(), parameters, nextValue + 1, after, isSurging));
  }
}
