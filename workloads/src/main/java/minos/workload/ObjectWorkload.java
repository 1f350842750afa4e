package minos.workload;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.LongFunction;
import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.Counter;
import minos.model.GrowOnlySet;
import minos.model.ListAppend;
import minos.model.Model;
import minos.run.Workload;
import minos.run.WorkloadSettings;

/**
 * A workload on a few objects of one kind: see {@link ObjectOperationGenerator}.
 *
 * @param model the model against which each object must be linearizable
 * @param readFactory creates the read of an object
 */
record ObjectWorkload(
    String name,
    String summary,
    Model<?> model,
    LongFunction<Invocation> readFactory,
    ChangeFactory changeFactory)
    implements Workload {
  static final String PIPELINE_HELP =
      "number of clients that share a connection, without waiting for the responses to each"
          + " other's requests; for raft-kv, Redis and client programs (default: each has its own)";

  static final String SURGE_HELP =
      "rate multiplier while a fault starts or ends; all clients then use the"
          + " same object (default: 1, a steady load)";

  /** Draws the changes of objects: the operations other than reads. */
  interface ChangeFactory {
    /**
     * Draws the next change of an object.
     *
     * @param newValue a value that no earlier change has used
     * @param lastValue the {@code newValue} of the previous change drawn for this key; 0 if there
     *     is none
     */
    Invocation draw(long key, long newValue, long lastValue, Seed seed);
  }

  /** Whether the object keeps every value, so that reads take longer and longer. */
  boolean objectsGrow() {
    return model instanceof GrowOnlySet || model instanceof ListAppend;
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> settings =
        new TreeMap<>(
            Map.of(
                ReadsAfterWrites.SETTING,
                "number of additional reads by other clients after each successful change, and of"
                    + " each object at the end (default: none)",
                WorkloadSettings.READ_FROM,
                "servers of raft-kv that answer reads: leader or all (default: leader)",
                WorkloadSettings.READS_PER_NODE,
                "average number of reads after which a client switches to a random node; at the"
                    + " end, each object is read at every node (default: never)",
                WorkloadSettings.PIPELINE,
                PIPELINE_HELP,
                WorkloadSettings.SURGE,
                SURGE_HELP));
    if (!objectsGrow()) {
      settings.put(
          WorkloadSettings.CHANGES_PER_KEY,
          "average number of changes after which an object is only read, and a new one takes its"
              + " place, so that later writes cannot hide a lost one (default: never; 3 under dense"
              + " faults)");
    }
    return settings;
  }

  @Override
  public Generator generator(Options options) {
    Generator operations = ObjectOperationGenerator.of(options, this);
    // These two settings are read only to reject invalid values.
    boolean unusedReadsFromAll = options.settings().readsFromAll();
    OptionalInt unusedReadsPerNode = options.settings().readsPerNode();
    int readsPerWrite = options.settings().count(ReadsAfterWrites.SETTING, /* defaultValue= */ 0);
    return readsPerWrite == 0 ? operations : new ReadsAfterWrites(this, readsPerWrite, operations);
  }

  @Override
  public Generator finalGenerator(Options options) {
    return ObjectOperationGenerator.finalReads(options, this);
  }

  @Override
  public Checker checker(Options options) {
    return new Linearizability(model);
  }

  @Override
  public boolean writesUniqueValues() {
    return !(model instanceof Counter);
  }

  /**
   * Follows each successful write with reads by other clients, to expose stale reads on lagging
   * servers.
   *
   * @param readsPerWrite number of reads after each write
   * @param operations the underlying generator
   */
  record ReadsAfterWrites(ObjectWorkload workload, int readsPerWrite, Generator operations)
      implements Generator {
    /** The name of the setting for the number of reads. */
    static final String SETTING = "reads-after-write";

    @Override
    public Next next(Context context) {
      return switch (operations.next(context)) {
        case Next.Invoke(Invocation invocation, Generator rest) ->
            new Next.Invoke(invocation, new ReadsAfterWrites(workload, readsPerWrite, rest));
        case Next.Wait(long until, Generator rest) ->
            new Next.Wait(until, new ReadsAfterWrites(workload, readsPerWrite, rest));
        case Next.Done done -> done;
      };
    }

    @Override
    public List<Invocation> after(Invocation succeeded) {
      if (!(succeeded.key() instanceof Long key)) {
        return List.of();
      }
      Invocation read = workload.readFactory().apply(key);
      boolean wasRead = succeeded.f().equals(read.f());
      return wasRead ? List.of() : Collections.nCopies(readsPerWrite, read);
    }

    @Override
    public Generator last() {
      return operations.last();
    }

    @Override
    public Generator surge(int factor) {
      return new ReadsAfterWrites(workload, readsPerWrite, operations.surge(factor));
    }
  }
}
