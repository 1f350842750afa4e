package minos.fault.inject;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.CustomFaults;
import minos.cluster.Members;
import minos.cluster.Network;
import minos.cluster.Node;

/** A cluster of one. Time is a matter of how often somebody asks. */
record OneNodeCluster(Node node, Optional<CustomFaults> customFaults, Optional<Members> members)
    implements Cluster {
  OneNodeCluster(Node node) {
    this(node, Optional.empty());
  }

  OneNodeCluster(Node node, Optional<CustomFaults> customFaults) {
    this(node, customFaults, Optional.empty());
  }

  @Override
  public boolean await(Duration limit, BooleanSupplier condition) {
    return IntStream.range(0, 5).anyMatch(time -> condition.getAsBoolean());
  }

  @Override
  public List<Node> nodes() {
    return List.of(node);
  }

  @Override
  public Network network() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Client open(int process) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<String> leader() {
    return Optional.empty();
  }

  @Override
  public Map<String, String> description() {
    return Map.of();
  }

  @Override
  public void collectLogs(Path folder) {}

  @Override
  public void close() {}
}
