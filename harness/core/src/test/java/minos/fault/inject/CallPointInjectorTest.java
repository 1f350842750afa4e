package minos.fault.inject;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPathCounts;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.SeenErrorPath;
import minos.cluster.SystemCalls;
import minos.cluster.capability.HasSystemCalls;
import minos.fault.NodeChange;
import org.junit.jupiter.api.Test;

class CallPointInjectorTest {
  @Test
  void records_the_power_loss_before_a_restart_in_which_the_server_exits() throws Exception {
    SingleNodeFaultInjector.Injected injected = inject(Node.State.GONE);

    assertTrue(injected.evidence().getFirst().startsWith("n1 exited in the restart"));
    assertTrue(injected.exposure().ineffectiveReason().isPresent());
  }

  @Test
  void is_not_applicable_if_the_restarted_server_never_makes_the_call() {
    assertThrows(FaultNotApplicableException.class, () -> inject(Node.State.RUNNING));
  }

  private static SingleNodeFaultInjector.Injected inject(Node.State afterRestart)
      throws FaultNotInjected {
    CallPoint point =
        CallPoint.parse("restart; before 'fsync wal'; hold 0 ms; power loss").orElseThrow();
    return new CallPointInjector(new Object())
        .inject(new NodeWithoutCalls("n1", afterRestart), new NodeChange.AtCall(point));
  }

  private record NodeWithoutCalls(String name, Node.State state)
      implements Node, SystemCalls, HasSystemCalls {
    @Override
    public Optional<SystemCalls> systemCalls() {
      return Optional.of(this);
    }

    @Override
    public Optional<Hit> awaitCall(CallPoint wanted, BooleanSupplier isDisarmed) {
      return Optional.empty();
    }

    @Override
    public List<String> seenKinds() {
      return List.of();
    }

    @Override
    public Kinds kindCounts() {
      return Kinds.NONE;
    }

    @Override
    public List<SeenErrorPath> errorPaths() {
      return List.of();
    }

    @Override
    public void beginLoad(ErrorPathCounts counts) {}

    @Override
    public void injectAtCall() {}

    @Override
    public void setSteadyLeader(boolean isSteady) {}

    @Override
    public Optional<String> lastRareCall() {
      return Optional.empty();
    }

    @Override
    public void release() {}

    @Override
    public void kill() {}

    @Override
    public void start() {}

    @Override
    public void pause() {}

    @Override
    public void resume() {}
  }
}
