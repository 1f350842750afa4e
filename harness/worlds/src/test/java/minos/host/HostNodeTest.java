package minos.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import minos.cluster.Node.State;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A node on a host")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HostNodeTest {
  /** Forks a child that the first SIGSTOP misses. */
  private static final class ForkingServer implements ServerProcess {
    private int stops;

    @Override
    public void start() {}

    @Override
    public void signal(Signal signal) {
      if (signal == Signal.STOP) {
        stops++;
      }
    }

    @Override
    public State state() {
      return stops < 2 ? State.RUNNING : State.PAUSED;
    }

    @Override
    public String exitDescription() {
      return "";
    }

    @Override
    public String program() {
      return "";
    }

    @Override
    public void followOutput(Consumer<String> listener) {}

    @Override
    public String recentOutput() {
      return "";
    }

    @Override
    public String logTail() {
      return "";
    }
  }

  @Test
  void is_paused_even_if_its_server_forks_meanwhile() throws Exception {
    Host onlyName =
        (Host)
            Proxy.newProxyInstance(
                Host.class.getClassLoader(),
                new Class<?>[] {Host.class},
                (self, method, arguments) -> "n1");
    HostNode node = new HostNode(onlyName, new ForkingServer());

    node.pause();

    assertEquals(State.PAUSED, node.state());
  }
}
