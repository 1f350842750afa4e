package minos.hunt;

import java.util.List;
import minos.generate.Seed;
import minos.run.ClientPlan;
import minos.run.WorkloadSettings;

/**
 * Generates clients that see a change of the leader: in half of the tests they read from all
 * servers, and go on at another one after a few reads.
 */
final class ClientPlanGenerator {
  private static final int READS_PER_NODE = 3;

  private ClientPlanGenerator() {}

  /**
   * @param pattern the settings that are not random
   * @param choosesServers whether clients of the workload can read from all servers
   */
  static ClientPlan draw(ClientPlan pattern, boolean choosesServers, Seed seed) {
    WorkloadSettings chosen = pattern.settings();
    ClientPlan clients =
        new ClientPlan(
                pattern.workload(),
                seed.child("concurrency").pick(List.of(5, 10, 20)),
                seed.child("rate").pick(List.of(50, 100, 200)),
                seed.child("keys").pick(List.of(1, 3, 5)))
            .with(chosen);
    return choosesServers && seed.child("any server").flip()
        ? clients.with(
            WorkloadSettings.NONE.readingFromAll().withReadsPerNode(READS_PER_NODE).and(chosen))
        : clients;
  }
}
