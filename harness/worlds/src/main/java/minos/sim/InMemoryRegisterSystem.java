package minos.sim;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;
import minos.cluster.Network;
import minos.cluster.Node;
import minos.cluster.SystemUnderTest;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.history.Op;
import minos.time.Time;

/**
 * A system that keeps registers in a map in memory, without nodes, to measure the speed of the
 * harness itself. Not an installed system; used by benchmarks and tests.
 */
public final class InMemoryRegisterSystem implements SystemUnderTest {
  private static final long LATENCY_NANOS = 1_000;

  @Override
  public String name() {
    return "memory";
  }

  @Override
  public String summary() {
    return "registers in one map, to measure the harness itself";
  }

  @Override
  public Set<World> worlds() {
    return Set.of(World.SIM);
  }

  @Override
  public Cluster start(Setup setup, Time time) {
    return new MemoryCluster(time);
  }

  private static final class MemoryCluster implements Cluster, Network {
    private final Time time;
    private final Map<Optional<Object>, Optional<Object>> registers = new HashMap<>();

    MemoryCluster(Time time) {
      this.time = time;
    }

    @Override
    public List<Node> nodes() {
      return List.of();
    }

    @Override
    public Network network() {
      return this;
    }

    @Override
    public Client open(int process) {
      return new Client() {
        @Override
        public void invoke(Op invocation, Consumer<Completion> done) {
          time.after(LATENCY_NANOS, () -> done.accept(execute(invocation)));
        }

        @Override
        public void close() {}
      };
    }

    /** Applies an operation when it completes. */
    private Client.Completion execute(Op invocation) {
      Optional<Object> key = Optional.ofNullable(invocation.key());
      if (invocation.f().equals("write")) {
        registers.put(key, Optional.ofNullable(invocation.value()));
        return new Client.Completion(Op.Type.OK, invocation.value(), Map.of());
      }
      Object value = registers.getOrDefault(key, Optional.empty()).orElse(null);
      return new Client.Completion(Op.Type.OK, value, Map.of());
    }

    @Override
    public boolean await(Duration limit, BooleanSupplier condition) {
      return time.await(limit, condition);
    }

    @Override
    public Optional<String> leader() {
      return Optional.empty();
    }

    @Override
    public Map<String, String> description() {
      return Map.of("store", "one map");
    }

    @Override
    public Evidence drop(Grudge grudge) throws FaultNotInjected {
      throw new FaultNotInjected("a map has no network");
    }

    @Override
    public Evidence heal() {
      return Evidence.of("a map has no network");
    }

    @Override
    public void collectLogs(Path folder) {}

    @Override
    public void close() {}
  }
}
