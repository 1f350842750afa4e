package minos.host.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node.State;
import minos.host.FakeHostNodes;
import minos.host.Host;
import minos.host.HostNode;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A step of a network fault that fails")
class ClusterHostsTest {
  private final Set<String> exited = ConcurrentHashMap.newKeySet();
  private final List<List<String>> attempts = new ArrayList<>();
  private final ClusterHosts cluster = new ClusterHosts(List.of(node("n1"), node("n2")));

  @Test
  void is_repeated_without_a_server_that_has_exited_meanwhile() throws FaultNotInjected {
    cluster.onLiveHosts(live -> {
      exited.add("n2");
      return failAtSecondNode(live);
    });

    assertEquals(List.of(List.of("n1", "n2"), List.of("n1")), attempts);
  }

  @Test
  @Tag("long")
  void stays_a_failure_if_all_servers_run() {
    assertThrows(FaultNotInjected.class, () -> cluster.onLiveHosts(this::failAtSecondNode));

    assertEquals(1, attempts.size());
  }

  private String failAtSecondNode(List<Host> live) throws FaultNotInjected {
    attempts.add(live.stream().map(Host::name).toList());
    if (attempts.getLast().contains("n2")) {
      throw new FaultNotInjected("n2: iptables failed");
    }
    return "proven";
  }

  private HostNode node(String name) {
    return FakeHostNodes.named(name, () -> exited.contains(name) ? State.GONE : State.RUNNING);
  }
}
