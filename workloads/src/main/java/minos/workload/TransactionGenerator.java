package minos.workload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import minos.generate.Generator;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.run.Workload;
import org.jspecify.annotations.Nullable;

/**
 * Generates small transactions of reads and writes on a few objects. Values are unique per object,
 * so each read identifies the write that it saw. An object is replaced when it reaches its write
 * limit.
 *
 * @param writeFunction the write step's name, such as {@code append}
 * @param keys the active keys
 * @param writeCounts each key's write count, which is also its last value
 * @param nextUnusedKey replaces the next key that reaches its write limit
 */
public record TransactionGenerator(
    String writeFunction,
    Seed seed,
    List<Long> keys,
    List<Long> writeCounts,
    long nextUnusedKey,
    Sizes sizes)
    implements Generator {
  /** The name of the setting for the number of steps. */
  static final String STEPS_SETTING = "max-txn-length";

  public static final String WRITES_SETTING = "max-writes-per-key";
  public static final String WRITES_HELP =
      "number of writes to a key before a new one replaces it (default: 16)";

  /** The name of the steps that append to a list. */
  static final String APPEND = "append";

  private static final int DEFAULT_MAX_STEPS = 4;
  private static final int DEFAULT_MAX_WRITES = 16;

  /**
   * How large transactions and objects get.
   *
   * @param stepsMax greatest number of steps in a transaction
   * @param writesMax number of writes to an object before a new one replaces it
   */
  public record Sizes(int stepsMax, int writesMax) {}

  static Generator of(Workload.Options options, String writeFunction) {
    return of(options, writeFunction, options.settings().count(STEPS_SETTING, DEFAULT_MAX_STEPS));
  }

  public static TransactionGenerator of(
      Workload.Options options, String writeFunction, int stepsMax) {
    return new TransactionGenerator(
        writeFunction,
        new Seed(options.seed()),
        LongStream.range(0, options.keys()).boxed().toList(),
        Collections.nCopies(options.keys(), 0L),
        /* nextUnusedKey= */ options.keys(),
        new Sizes(stepsMax, options.settings().count(WRITES_SETTING, DEFAULT_MAX_WRITES)));
  }

  /** Creates a transaction that reads the initial keys. */
  static Generator finalRead(Workload.Options options, String writeFunction) {
    List<Object> reads =
        LongStream.range(0, options.keys()).<Object>mapToObj(TransactionGenerator::read).toList();
    return Generators.once(transaction(writeFunction, reads));
  }

  /**
   * Creates a transaction tagged with its object kind, which cannot be inferred from reads alone.
   */
  private static Invocation transaction(String writeFunction, List<Object> steps) {
    String objectKind = writeFunction.equals(APPEND) ? "list" : "register";
    return new Invocation("txn", /* key= */ null, steps, Map.of("object", objectKind));
  }

  private static List<@Nullable Object> read(long key) {
    return Arrays.asList("r", key, null);
  }

  @Override
  public Next next(Context context) {
    List<Object> steps = new ArrayList<>();
    List<Long> nextKeys = new ArrayList<>(keys);
    List<Long> nextWriteCounts = new ArrayList<>(writeCounts);
    long unusedKey = nextUnusedKey;
    int size = 1 + seed.child("size").below(sizes.stepsMax());
    for (int step = 0; step < size; step++) {
      Seed stepSeed = seed.child("step " + step);
      int slot = stepSeed.child("list").below(nextKeys.size());
      if (stepSeed.child("read").flip()) {
        steps.add(read(nextKeys.get(slot)));
        continue;
      }
      long value = nextWriteCounts.get(slot) + 1;
      steps.add(List.of(writeFunction, nextKeys.get(slot), value));
      nextWriteCounts.set(slot, value);
      if (value == sizes.writesMax()) {
        nextKeys.set(slot, unusedKey++);
        nextWriteCounts.set(slot, 0L);
      }
    }
    return new Next.Invoke(
        transaction(writeFunction, steps),
        new TransactionGenerator(
            writeFunction, seed.next(), nextKeys, nextWriteCounts, unusedKey, sizes));
  }
}
