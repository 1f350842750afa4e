package minos.sim;

import static minos.sim.ToySystem.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import minos.cluster.Node;
import minos.disk.Disk;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The disk thread of a simulated program")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SimDiskThreadTest {
  @Test
  void lets_a_power_loss_take_a_commit_only_until_it_is_durable() throws Exception {
    assertEquals(Set.of(0L, 1L), sizesAfterPowerLoss(false));
    assertEquals(Set.of(1L), sizesAfterPowerLoss(true));
  }

  private static Set<Long> sizesAfterPowerLoss(boolean waits) throws Exception {
    Set<Long> sizes = new TreeSet<>();
    for (long seed = 0; seed < 20; seed++) {
      ToySystem toy = new ToySystem();
      Node n1 = toy.start(seed, CalmSettings.withPowerLoss(1)).nodes().getFirst();
      SimDiskThread disk = toy.host("n1").diskThread();
      List<String> reported = new ArrayList<>();
      disk.commit(() -> append(disk.files()), () -> reported.add("durable"));
      toy.time.runUntil(() -> !waits || !reported.isEmpty());
      n1.kill();
      n1.start();
      sizes.add(toy.server("n1").written());
    }
    return sizes;
  }

  private static void append(Disk disk) throws IOException {
    Disk.File file = disk.open("tally");
    disk.fsyncFolder();
    file.write(0, new byte[1]);
    file.fsync();
  }

  @Test
  void lets_the_program_go_on_meanwhile_and_keeps_the_order_of_queued_work() throws Exception {
    ToySystem toy = new ToySystem();
    toy.start(1, SimSettings.RELIABLE);
    SimDiskThread disk = toy.host("n1").diskThread();
    List<String> ran = new ArrayList<>();

    disk.commit(() -> append(disk.files()), () -> {});
    List.of("first", "second", "third").forEach(name -> disk.queue(() -> ran.add(name)));
    toy.host("n1").after(1, () -> ran.add("timer, committing: " + disk.isCommitting()));

    assertThrows(IllegalStateException.class, () -> disk.commit(() -> {}, () -> {}));
    toy.pass(200 * MS);
    assertEquals(List.of("timer, committing: true", "first", "second", "third"), ran);
  }
}
