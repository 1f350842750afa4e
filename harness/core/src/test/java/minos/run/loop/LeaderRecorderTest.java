package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.history.Op;
import minos.run.MapSystem;
import minos.time.VirtualTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Who leads")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LeaderRecorderTest {
  private final VirtualTime time = new VirtualTime();
  private final MapSystem cluster = new MapSystem(time, 3);
  private final List<Op> history = new ArrayList<>();
  private final LeaderRecorder leaders =
      new LeaderRecorder(
          cluster, time, new HistoryRecorder(time, history::add, new FaultObserver(cluster)));

  @Test
  void is_in_the_history_each_time_it_changes() {
    cluster.answersWhoLeads = true;

    ask();
    ask();
    cluster.leader = Optional.of("n2");
    ask();
    cluster.leader = Optional.empty();
    ask();

    assertEquals(
        List.of(List.of("n1"), List.of("n2"), List.of()), history.stream().map(Op::value).toList());
    assertEquals(List.of(Op.LEADERS), history.stream().map(Op::f).distinct().toList());
    assertEquals(Optional.empty(), leaders.currentLeader());
  }

  @Test
  void is_not_in_the_history_if_the_nodes_report_it_themselves() {
    ask();

    assertEquals(List.of(), history);
    assertEquals(Optional.of("n1"), leaders.currentLeader());
  }

  private void ask() {
    leaders.poll();
    time.runUntil(() -> leaders.isPollDone());
  }
}
