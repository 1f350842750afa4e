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
import minos.workload.ObjectWorkload.ReadsAfterWrites;

/**
 * Generates random reads and changes on a few objects of one kind.
 *
 * <p>Values are unique, so each read identifies the change that it saw, and counterexamples stay
 * small.
 *
 * <p>Each entry of {@code objects} is a slot. A new object, the next generation, may replace the
 * one in a slot. Its key is the old key plus the number of slots: of 3 slots, slot 1 has keys 1, 4,
 * 7.
 *
 * @param nextValue the next unused value
 * @param objects the active objects
 * @param isSurging whether the load is raised around a fault; all operations then go to slot 0
 */
record ObjectOperationGenerator(
    ObjectWorkload workload,
    Seed seed,
    Parameters parameters,
    long nextValue,
    List<ActiveObject> objects,
    boolean isSurging)
    implements Generator {
  /** After this many changes, the read probability of a growing object (set or list) has halved. */
  private static final double READ_HALVING_CHANGES = 50;

  /**
   * A growing object is replaced after this many changes, since reads of large objects would
   * dominate the run. Runs of a few minutes never reach this limit.
   */
  static final long CHANGES_MAX = 2_000;

  /** A read of a replaced object goes back at most this many generations. */
  private static final int MAX_READ_LOOKBACK = 12;

  /**
   * The fixed parameters of the generator.
   *
   * @param concurrency number of clients; after an unknown outcome, a client's process number grows
   *     by this much
   * @param changesPerKey the mean number of changes until an object is replaced; 0 for no limit
   */
  record Parameters(int concurrency, int changesPerKey) {}

  /**
   * An object in use. Counts all requested changes, regardless of outcome.
   *
   * @param latestValue value of the last change; 0 if there is none
   */
  record ActiveObject(long key, long changeCount, long latestValue) {
    static ActiveObject fresh(long key) {
      return new ActiveObject(key, /* changeCount= */ 0, /* latestValue= */ 0);
    }
  }

  /** Creates an endless generator of operations. */
  static Generator of(Workload.Options options, ObjectWorkload workload) {
    return new ObjectOperationGenerator(
        workload,
        new Seed(options.seed()),
        new Parameters(
            options.concurrency(), options.settings().count(WorkloadSettings.CHANGES_PER_KEY, 0)),
        /* nextValue= */ 1,
        LongStream.range(0, options.keys()).mapToObj(ActiveObject::fresh).toList(),
        /* isSurging= */ false);
  }

  /**
   * Reads every object once, or several times with {@link ReadsAfterWrites}; the runner retries a
   * read until it succeeds.
   */
  static Generator finalReads(Workload.Options options, ObjectWorkload workload) {
    int readsPerObject = 1 + options.settings().count(ReadsAfterWrites.SETTING, 0);
    return Generators.each(
        LongStream.range(0, options.keys())
            .boxed()
            .flatMap(key ->
                Collections.nCopies(readsPerObject, workload.readFactory().apply(key)).stream())
            .toList());
  }

  @Override
  public Next next(Context context) {
    int slot = isSurging ? 0 : seed.child("key").below(objects.size());
    return shouldRead(context, objects.get(slot).changeCount) ? read(slot) : change(slot);
  }

  @Override
  public Generator surge(int factor) {
    return new ObjectOperationGenerator(
        workload, seed, parameters, nextValue, objects, /* isSurging= */ factor > 1);
  }

  /**
   * Whether the next operation is a read; the default probability is 1/2.
   *
   * <p>Sets and lists are read less often as they grow, to keep the history size linear. For other
   * objects, every third client only reads, so that it can see a partitioned leader's stale reads.
   * A write would not succeed there, and would make the client switch to another node.
   */
  private boolean shouldRead(Context context, long changeCount) {
    if (workload.objectsGrow()) {
      double readProbability = 0.5 / (1 + changeCount / READ_HALVING_CHANGES);
      return seed.child("reads").uniform() < readProbability;
    }
    return isReadOnlyClient(context, parameters.concurrency) || seed.child("reads").flip();
  }

  /**
   * Whether the requesting process is a read-only client; this applies only to objects that do not
   * grow.
   */
  static boolean isReadOnlyClient(Context context, int concurrency) {
    if (concurrency <= 1) {
      return false;
    }
    int client = context.process() % concurrency;
    return client % 3 == 0;
  }

  private Next read(int slot) {
    return new Next.Invoke(
        workload.readFactory().apply(keyToRead(objects.get(slot).key)),
        new ObjectOperationGenerator(
            workload, seed.next(), parameters, nextValue, objects, isSurging));
  }

  /** If {@code changesPerKey} is set, half the reads go to replaced objects, mostly recent ones. */
  private long keyToRead(long activeKey) {
    if (parameters.changesPerKey == 0 || seed.child("replaced").flip()) {
      return activeKey;
    }
    long generationsBack = (long) Math.pow(MAX_READ_LOOKBACK, seed.child("back").uniform());
    long earlierGenerations = activeKey / objects.size();
    return activeKey - Math.min(generationsBack, earlierGenerations) * objects.size();
  }

  private Next change(int slot) {
    ActiveObject object = objects.get(slot);
    boolean reachesSizeLimit = workload.objectsGrow() && object.changeCount + 1 == CHANGES_MAX;
    boolean shouldReplace =
        parameters.changesPerKey > 0
            ? seed.child("last").below(parameters.changesPerKey) == 0
            : reachesSizeLimit;
    List<ActiveObject> nextObjects = new ArrayList<>(objects);
    nextObjects.set(
        slot,
        shouldReplace
            ? ActiveObject.fresh(object.key + objects.size())
            : new ActiveObject(object.key, object.changeCount + 1, nextValue));
    return new Next.Invoke(
        workload.changeFactory().draw(object.key, nextValue, object.latestValue, seed),
        new ObjectOperationGenerator(
            workload, seed.next(), parameters, nextValue + 1, nextObjects, isSurging));
  }
}
