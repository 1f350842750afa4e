package minos.host.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import minos.cluster.ClockSetting;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node.State;
import minos.host.FakeHostNodes;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The clock of a server that does not answer yet")
class ServerClocksTest {
  private int refusalsLeft = 3;

  @Test
  void is_proven_once_the_server_has_started() throws FaultNotInjected {
    assertEquals(List.of("n1: wall clock +0 ms, as read from inside"), reset(State.RUNNING));
  }

  @Test
  void is_not_awaited_if_the_server_has_exited() {
    assertThrows(FaultNotInjected.class, () -> reset(State.GONE));
  }

  private List<String> reset(State state) throws FaultNotInjected {
    ServerClocks clocks = new ServerClocks(FakeHostNodes.named("n1", () -> state), this::read);
    return clocks.set(new ClockSetting.Right()).observations();
  }

  private ClockProbe.Reading read(long waitMillis) throws FaultNotInjected {
    if (refusalsLeft-- > 0) {
      throw new FaultNotInjected("connection refused");
    }
    return new ClockProbe.Reading(/* offsetMillis= */ 0, /* rate= */ 1, (double) waitMillis);
  }
}
