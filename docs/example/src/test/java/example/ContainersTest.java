package example;

import java.util.stream.Stream;
import minos.junit.LinearizabilityTest;
import minos.testcontainers.ContainerStore;
import org.junit.jupiter.api.Tag;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.images.builder.ImageFromDockerfile;

/** Three servers of etcd in containers; needs a Docker engine. */
@Tag("containers")
class ContainersTest {
  @LinearizabilityTest(store = "etcd", time = "15s")
  void keeps_its_registers() {}

  ContainerStore<EtcdDriver> etcd() {
    var image = new ImageFromDockerfile("example-etcd", false).withFileFromClasspath(".", "etcd");
    Network network = Network.newNetwork();
    var nodes =
        Stream.of("a", "b", "c")
            .map(name ->
                new GenericContainer<>(image)
                    .withNetwork(network)
                    .withNetworkAliases(name)
                    .withExposedPorts(2379)
                    .withEnv("NAME", name)
                    .withEnv("PEERS", "a=http://a:2380,b=http://b:2380,c=http://c:2380"))
            .toList();
    return ContainerStore.of(nodes, node -> new EtcdDriver(node.hostAndPort(2379)))
        .read(EtcdDriver::get)
        .write(EtcdDriver::put)
        .compareAndSet(EtcdDriver::replace);
  }
}
