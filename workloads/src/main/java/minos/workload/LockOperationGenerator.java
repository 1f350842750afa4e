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
 * @param lockByClient the lock that each client last tried to acquire; empty after a release
 *     attempt
 */
record LockOperationGenerator(
    Seed seed, int keyCount, double readFraction, List<Optional<Long>> lockByClient)
    implements Generator {
  private static final int RANDOM_RELEASE_ONE_IN = 4;

  static Generator of(Workload.Options options, double readFraction) {
    return new LockOperationGenerator(
        new Seed(options.seed()),
        options.keys(),
        readFraction,
        Collections.nCopies(options.concurrency(), Optional.empty()));
  }

  static Invocation read(long key) {
    return new Invocation("read", key, null, Map.of("object", "lock"));
  }

  @Override
  public Next next(Context context) {
    int client = context.process() % lockByClient.size();
    long randomKey = seed.child("key").below(keyCount);
    if (seed.child("read").uniform() < readFraction) {
      return new Next.Invoke(read(randomKey), withClientLock(client, lockByClient.get(client)));
    }
    if (lockByClient.get(client).isEmpty()) {
      return new Next.Invoke(
          change("acquire", randomKey, "client-" + client),
          withClientLock(client, Optional.of(randomKey)));
    }
    boolean releasesRandomKey = seed.child("any").below(RANDOM_RELEASE_ONE_IN) == 0;
    long key = releasesRandomKey ? randomKey : lockByClient.get(client).get();
    return new Next.Invoke(
        change("release", key, "client-" + client), withClientLock(client, Optional.empty()));
  }

  private Generator withClientLock(int client, Optional<Long> lock) {
    List<Optional<Long>> next = new ArrayList<>(lockByClient);
    next.set(client, lock);
    return new LockOperationGenerator(seed.next(), keyCount, readFraction, List.copyOf(next));
  }

  static Invocation change(String f, long key, String owner) {
    return new Invocation(f, key, null, Map.of("object", "lock", "owner", owner));
  }
}
