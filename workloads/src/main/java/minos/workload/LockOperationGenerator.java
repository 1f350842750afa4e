package minos.workload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.run.Workload;

/**
 * Each client alternates between acquiring and releasing a lock. One release in four targets a
 * random lock, in case an earlier release did not take effect.
 *
 * <p>Locks belong to clients, not Jepsen processes. If an acquire has an unknown outcome, the
 * client continues as a new process, which can still release the lock.
 *
 * @param readFraction the fraction of operations that are reads
 * @param freshLockFraction the fraction of acquires that go to the {@linkplain #freshKey fresh
 *     lock}
 * @param lockByClient the lock that each client last tried to acquire; empty after a release
 *     attempt
 */
record LockOperationGenerator(
    Seed seed,
    int keyCount,
    double readFraction,
    double freshLockFraction,
    List<Optional<Long>> lockByClient)
    implements Generator {
  private static final int RANDOM_RELEASE_ONE_IN = 4;
  private static final long FRESH_LOCK_NANOS = 1_000_000_000;

  static Generator of(Workload.Options options, double readFraction, double freshFraction) {
    return new LockOperationGenerator(
        new Seed(options.seed()),
        options.keys(),
        readFraction,
        freshFraction,
        Collections.nCopies(options.concurrency(), Optional.empty()));
  }

  static Invocation read(long key) {
    return new Invocation("read", key, /* value= */ null, Map.of("object", "lock"));
  }

  @Override
  public Next next(Context context) {
    int client = context.process() % lockByClient.size();
    long randomKey = seed.child("key").below(keyCount);
    if (seed.child("read").uniform() < readFraction) {
      Generator withNextSeed = withClientLock(client, lockByClient.get(client));
      return new Next.Invoke(read(randomKey), withNextSeed);
    }
    if (lockByClient.get(client).isEmpty()) {
      boolean isFresh = seed.child("fresh").uniform() < freshLockFraction;
      long key = isFresh ? freshKey(context.nanos()) : randomKey;
      return new Next.Invoke(
          lockOperation("acquire", key, "client-" + client),
          withClientLock(client, Optional.of(key)));
    }
    boolean releasesRandomKey = seed.child("any").below(RANDOM_RELEASE_ONE_IN) == 0;
    long key = releasesRandomKey ? randomKey : lockByClient.get(client).get();
    return new Next.Invoke(
        lockOperation("release", key, "client-" + client),
        withClientLock(client, Optional.empty()));
  }

  /**
   * The fresh lock: all clients share it, and a new one replaces it every second. Without it, no
   * acquire would succeed while the holders of the regular locks are cut off. Its key is above
   * those of {@link MutexWorkload#finalGenerator}.
   */
  private long freshKey(long nanos) {
    return 2L * keyCount + nanos / FRESH_LOCK_NANOS;
  }

  private Generator withClientLock(int client, Optional<Long> lock) {
    List<Optional<Long>> next = new ArrayList<>(lockByClient);
    next.set(client, lock);
    return new LockOperationGenerator(
        seed.next(), keyCount, readFraction, freshLockFraction, List.copyOf(next));
  }

  static Invocation lockOperation(String f, long key, String owner) {
    return new Invocation(f, key, /* value= */ null, Map.of("object", "lock", "owner", owner));
  }
}
