package minos.sim;

import static minos.sim.ToySystem.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import minos.cluster.Node;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The alarm of a simulated program")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SimAlarmTest {
  private final ToySystem toy = new ToySystem();
  private long deadline;

  @Test
  void rings_at_the_earliest_deadline_and_then_at_the_one_that_holds() throws Exception {
    toy.start(1, SimSettings.RELIABLE);
    SimProgramEnvironment host = toy.host("n1");
    long began = host.nanos();
    List<Long> rangAtMillis = new ArrayList<>();
    SimAlarm alarm =
        new SimAlarm(
            host,
            () -> deadline > host.nanos() ? deadline : Long.MAX_VALUE,
            () -> rangAtMillis.add((host.nanos() - began) / MS));

    for (long millis : List.of(50L, 20L, 70L)) {
      deadline = began + millis * MS;
      alarm.update();
    }
    toy.pass(200 * MS);

    assertEquals(List.of(20L, 70L), rangAtMillis);
  }

  @Test
  void tells_how_late_it_is_after_a_pause() throws Exception {
    Node n1 = toy.start(1, SimSettings.RELIABLE).nodes().getFirst();
    SimProgramEnvironment host = toy.host("n1");
    deadline = host.nanos() + 20 * MS;
    SimAlarm alarm = new SimAlarm(host, () -> deadline, () -> deadline = Long.MAX_VALUE);
    alarm.update();
    long inTime = alarm.lateNanos();

    n1.pause();
    toy.pass(100 * MS);

    assertEquals(List.of(0L, 80 * MS), List.of(inTime, alarm.lateNanos()));
  }
}
