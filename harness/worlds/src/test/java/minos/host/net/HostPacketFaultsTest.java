package minos.host.net;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import minos.cluster.Disturbance;
import minos.cluster.FaultNotInjected;
import minos.cluster.Trouble;
import minos.host.remote.RemoteNode;
import minos.host.remote.RemoteServers;
import minos.host.remote.StandInHost;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A packet fault at the sender")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class HostPacketFaultsTest {
  @TempDir private Path folder = Path.of(".");

  private String tcScript = "echo \"$@\" >>FOLDER/tc";

  private RemoteNode node(String name, String... destinations) throws Exception {
    Path own = Files.createDirectory(folder.resolve(name));
    return new RemoteNode(
        new StandInHost(own, "tc() { " + tcScript + "; }").connect(name, List.of(destinations)),
        own);
  }

  @Test
  void also_hits_packets_for_the_service_of_a_peer() throws Exception {
    List<RemoteNode> nodes =
        List.of(node("n1", "192.0.2.1"), node("n2", "192.0.2.2", "192.0.2.102"));
    HostPacketFaults faults = new HostPacketFaults(new ClusterHosts(List.copyOf(nodes)));

    // The stand-in counts no packets, so there is no proof.
    assertThrows(
        FaultNotInjected.class,
        () -> faults.inject(new Disturbance(Trouble.RATE, Map.of("n2", 100L))));
    RemoteServers.release(nodes);
    String calls = Files.readString(folder.resolve("n1/tc"));
    assertTrue(calls.matches("(?s).*dst 192.0.2.2/32.*dst 192.0.2.102/32.*"), calls);
  }

  @Test
  void says_that_netem_does_not_count_corrupted_packets() throws Exception {
    tcScript =
        "[ $1 != -s ] || echo 'qdisc netem 6d6a:\nSent 9 bytes 9 pkt (dropped 0, overlimits 0'";
    List<RemoteNode> nodes = List.of(node("n1", "127.0.0.1"), node("n2", "127.0.0.2"));
    HostPacketFaults faults = new HostPacketFaults(new ClusterHosts(List.copyOf(nodes)));

    String evidence =
        faults.inject(new Disturbance(Trouble.CORRUPT, Map.of("n2", 100L))).toString();
    RemoteServers.release(nodes);

    assertTrue(evidence.contains("netem does not count"), evidence);
  }
}
