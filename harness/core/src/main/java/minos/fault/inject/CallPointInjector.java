package minos.fault.inject;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.CallPoint;
import minos.cluster.DiskUse;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.SystemCalls;
import minos.cluster.capability.HasPowerSupply;
import minos.fault.FaultExposure;
import minos.fault.NodeChange;

/** Kills a node at a system call, delays that call, or makes it fail. */
final class CallPointInjector implements SingleNodeFaultInjector {
  private final Object linkLock;

  private final Map<String, CallPoint> errorByNode = new HashMap<>();
  private volatile boolean isDisarmed;

  /**
   * Creates the injector of one cluster.
   *
   * @param linkLock keeps kills from disrupting a network change and its verification
   */
  CallPointInjector(Object linkLock) {
    this.linkLock = linkLock;
  }

  /**
   * While {@code disarmed} is true, armed faults stop waiting. Such a fault otherwise waits for its
   * system call until it is healed. Thread-safe.
   */
  void setDisarmed(boolean disarmed) {
    isDisarmed = disarmed;
  }

  @Override
  public Injected inject(Node node, NodeChange change) throws FaultNotInjected {
    if (!(change instanceof NodeChange.AtCall(CallPoint callPoint))) {
      throw change.unsupportedError();
    }
    SystemCalls systemCalls = systemCallsOf(node);
    Optional<SystemCalls.Hit> maybeHit =
        systemCalls.awaitCall(
            callPoint, () -> isDisarmed && callPoint.timing() == CallPoint.Timing.ARMED);
    boolean diedInRestart =
        maybeHit.isEmpty()
            && callPoint.timing() == CallPoint.Timing.AFTER_RESTART
            && node.state().isGone();
    if (diedInRestart) {
      // This fault restarted the node and probably caused its exit, so record it as injected.
      String why =
          node.name() + " exited in the restart that precedes the call: " + callPoint.label();
      return new Injected(change, List.of(why), FaultExposure.ineffective(why));
    }
    SystemCalls.Hit hit =
        maybeHit.orElseThrow(() ->
            new FaultNotApplicableException(
                node.name() + " " + whyMissed(callPoint, systemCalls.seenKinds())));
    if (callPoint.action().fails()) {
      errorByNode.put(node.name(), hit.point());
      node.mayEnd(/* mayExit= */ true);
    }
    synchronized (linkLock) {
      systemCalls.injectAtCall();
    }
    Node.State state = node.state();
    if (callPoint.action().kills() && !state.isGone()) {
      throw new FaultNotInjected(node.name() + " is " + state + " after its kill");
    }
    List<String> evidence =
        new ArrayList<>(
            List.of(
                "%s: %s at %s: %s".formatted(node.name(), state, hit.file(), hit.point().label())));
    Optional<DiskUse> diskUse =
        callPoint.action().losesPower() ? DiskUse.of(node) : Optional.empty();
    diskUse.ifPresent(it -> evidence.add(it.describe(node.name())));
    // The power loss kept any data whose syncs Minos could not track.
    boolean hasUntrackedData = diskUse.flatMap(DiskUse::blindness).isPresent();
    return new Injected(
        new NodeChange.AtCall(hit.point()),
        evidence,
        hasUntrackedData ? FaultExposure.ineffective(evidence.getLast()) : FaultExposure.FULL);
  }

  private static String whyMissed(CallPoint callPoint, List<String> seenKinds) {
    if (seenKinds.isEmpty()) {
      return "made no call on a file in its data folder while the fault waited";
    }
    String kinds = "'" + String.join("', '", seenKinds) + "'";
    boolean acceptsAnyKind =
        callPoint.kind().startsWith(CallPoint.ANY_KIND_PREFIX)
            || callPoint.kind().startsWith(CallPoint.NUMBERED_KIND_PREFIX);
    return acceptsAnyKind
        ? "made too few calls while the fault waited: " + kinds
        : "made no call '%s' while the fault waited, only %s".formatted(callPoint.kind(), kinds);
  }

  @Override
  public List<String> heal(Node node, Set<String> stillFaulty) throws FaultNotInjected {
    systemCallsOf(node).release();
    List<String> evidence = new ArrayList<>();
    CallPoint error = errorByNode.remove(node.name());
    if (error != null) {
      // After an I/O error, a correct server may exit or refuse writes until it is restarted.
      if (error.endsInPowerLoss() && node.state() == Node.State.RUNNING) {
        node.require(HasPowerSupply.class).losePower(); // only that shows what the disk lacks
        DiskUse.of(node).ifPresent(it -> evidence.add(it.describe(node.name())));
      } else {
        node.kill();
      }
      node.mayEnd(/* mayExit= */ false);
    }
    if (node.state() == Node.State.GONE && !stillFaulty.contains(node.name())) {
      node.start();
    }
    evidence.add(node.name() + ": " + node.state());
    return evidence;
  }

  private static SystemCalls systemCallsOf(Node node) throws FaultNotInjected {
    return SystemCalls.of(node)
        .orElseThrow(
            () -> new FaultNotInjected("nothing watches the system calls of " + node.name()));
  }
}
