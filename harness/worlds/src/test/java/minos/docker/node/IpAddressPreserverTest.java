package minos.docker.node;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Network;
import java.util.List;
import java.util.Map;
import minos.docker.Engine;
import minos.docker.Images;
import minos.docker.RequiresDocker;
import minos.docker.engine.DockerLabels;
import minos.docker.engine.DockerObjectRemover;
import minos.docker.network.BridgeNetworks;
import minos.docker.network.Subnet;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IpAddressPreserverTest {
  private static final String NETWORK = "minos-address-test";

  @ParameterizedTest
  @CsvSource({", 10.1.0.0/16", "'', 10.1.0.0/16", "10.1.5.0/24, 10.1.5.0/24"})
  void takes_the_whole_subnet_unless_there_is_a_range(String range, String expected) {
    var pool = new Network.Ipam.Config().withSubnet("10.1.0.0/16").withIpRange(range);

    assertEquals(expected, IpAddressPreserver.assignableRange(pool));
  }

  @Nested
  @RequiresDocker
  class InAnEngine {
    @Test
    void fixes_the_address_of_a_stopped_container_and_keeps_its_alias() throws Exception {
      try (Engine engine = Engine.connect()) {
        Map<String, String> labels = DockerLabels.forRun("address-test");
        Subnet unused =
            BridgeNetworks.createInFreeSubnet(
                engine,
                List.of(),
                subnet -> BridgeNetworks.create(engine, NETWORK, subnet, labels));
        String id =
            engine
                .client()
                .createContainerCmd(Images.BASE)
                .withEntrypoint("sleep", "infinity")
                .withLabels(labels)
                .withHostConfig(HostConfig.newHostConfig().withNetworkMode(NETWORK))
                .withAliases("db")
                .exec()
                .getId();
        try {
          engine.client().startContainerCmd(id).exec();
          IpAddressPreserver addresses = new IpAddressPreserver(engine, List.of(id), labels);
          engine.client().stopContainerCmd(id).withTimeout(0).exec();

          addresses.reconnectAtOriginalAddress(id);
          engine.client().startContainerCmd(id).exec();

          var endpoint =
              requireNonNull(engine.inspect(id).getNetworkSettings().getNetworks().get(NETWORK));
          assertEquals(
              addresses.originalAddress(id),
              requireNonNull(endpoint.getIpamConfig()).getIpv4Address());
          assertTrue(requireNonNull(endpoint.getAliases()).contains("db"));
        } finally {
          DockerObjectRemover remover = new DockerObjectRemover(engine);
          remover.removeContainer(id);
          remover.removeNetwork(NETWORK);
        }
      }
    }
  }
}
