package minos.raft.cluster;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import minos.raft.Membership;
import minos.raft.NodeId;

/**
 * Injects random faults: power failures, network partitions, disk and process failures, clock
 * changes.
 */
final class RandomFaults {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** Longest pause of a process. */
  static final long PAUSE_MAX = 2 * SECOND;

  private final RandomCluster cluster;
  private final RandomNetwork network;
  private final SplittableRandom random;
  private final VirtualTimeline timeline;
  private final Supplier<RunConditions> conditions;
  private long wipes;

  RandomFaults(
      RandomCluster cluster,
      RandomNetwork network,
      SplittableRandom random,
      VirtualTimeline timeline,
      Supplier<RunConditions> conditions) {
    this.cluster = cluster;
    this.network = network;
    this.random = random;
    this.timeline = timeline;
    this.conditions = conditions;
  }

  void schedule() {
    if (conditions.get().faultNanos() > 0) {
      timeline.schedule(1 + random.nextLong(conditions.get().faultNanos()), this::happen);
    }
  }

  private void happen() {
    if (conditions.get().faultNanos() == 0) {
      return;
    }
    if (conditions.get().clocks().pauses() && random.nextInt(3) == 0) {
      ofTime();
    } else if (conditions.get().operators().wipes() && random.nextInt(4) == 0) {
      wipe(any());
    } else if (random.nextDouble() < conditions.get().crashes()) {
      powerFailure();
    } else {
      cutOrHeal();
    }
    schedule();
  }

  private RandomClusterServer any() {
    List<RandomClusterServer> all = cluster.servers();
    return all.get(random.nextInt(all.size()));
  }

  /** Replaces a server's disk by an empty one, if the cluster can notice and tolerate that. */
  private void wipe(RandomClusterServer server) {
    if (DiskReplacement.isSafe(server, cluster.servers(), cluster.oracle())) {
      cluster.crash(server);
      wipes++;
      boolean asFirst =
          DiskReplacement.mayStartAsFirst(server, cluster.servers()) && random.nextBoolean();
      Membership initial = asFirst ? server.config().initialMembership() : Membership.EMPTY;
      server.wipe(cluster.config(server.id, initial));
    }
  }

  /** How many disks were replaced. */
  long wipes() {
    return wipes;
  }

  private void powerFailure() {
    switch (random.nextInt(5)) {
      case 0, 1 -> cluster.crash(any());
      case 2, 3 -> cluster.leaders().forEach(cluster::crash);
      default -> cluster.servers().forEach(cluster::crash);
    }
  }

  private void cutOrHeal() {
    switch (random.nextInt(3)) {
      case 0 -> isolate(cluster.leaders());
      case 1 -> isolate(cluster.servers().stream().filter(server -> random.nextBoolean()).toList());
      default -> network.heal();
    }
  }

  private void isolate(List<RandomClusterServer> island) {
    network.isolate(ids(island), ids(cluster.servers()));
  }

  private static List<NodeId> ids(List<RandomClusterServer> servers) {
    return servers.stream().map(server -> server.id).toList();
  }

  private void ofTime() {
    switch (random.nextInt(4)) {
      case 0 -> cluster.leaders().forEach(this::pause);
      case 1 -> pause(any());
      case 2 -> any().clock().set(random.nextLong(-100 * SECOND, 100 * SECOND));
      default -> cluster.rest(61 * SECOND);
    }
  }

  private void pause(RandomClusterServer server) {
    cluster.pause(server, random.nextLong(1, PAUSE_MAX));
  }
}
