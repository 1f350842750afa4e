package minos.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import minos.cluster.Client.Completion;
import minos.cluster.ClusterFailed;
import minos.generate.Generator.Invocation;
import minos.history.Mismatch;
import minos.history.Op;
import minos.secret.Masker;
import minos.store.StoreTrial.Listener;
import minos.store.StoreTrial.Step;
import minos.store.client.RunKeys;
import minos.store.description.ClusterPlaceholders;
import minos.store.request.ClientProgramProtocol;
import minos.time.Polling;

/**
 * Performs the operations of {@code minos try} ({@link StoreTrial}) at the nodes of a running
 * cluster. A {@link StoreTrialStep} is an operation with its expected result; a {@link Step}
 * reports how it went.
 */
record StoreTrialSender(
    ClusterPlaceholders placeholders, RunKeys keys, Listener listener, AtomicInteger requestIds) {
  /** A new cluster may need several rounds to elect its first leader. */
  private static final int ELECTION_ROUNDS_MAX = 5;

  /**
   * Retries the probe, a test write, until a node accepts it; in many stores only the leader does.
   *
   * @return the node that accepted it; empty if none did in time
   */
  Optional<String> findServingNode(List<String> nodes, StoreTrialStep probe) throws ClusterFailed {
    List<String> serving = new ArrayList<>();
    boolean isAccepted =
        Polling.untilWithLongPauses(
            placeholders.store().failoverTime().multipliedBy(ELECTION_ROUNDS_MAX),
            () -> {
              for (String node : nodes) {
                if (attemptAt(node, probe).problem().isEmpty()) {
                  serving.add(node);
                  return true;
                }
              }
              return false;
            });
    return isAccepted ? Optional.of(serving.getFirst()) : Optional.empty();
  }

  /** Performs the steps at one node, and returns whether all had the expected result. */
  boolean tryAll(String node, List<StoreTrialStep> steps) throws ClusterFailed {
    boolean asExpected = true;
    try (StoreTrialClient client = open(node)) {
      for (StoreTrialStep step : steps) {
        Step result = attempt(client, step);
        boolean isFirstProblem = asExpected && !result.problem().isEmpty();
        if (isFirstProblem && step.op().f().equals("read")) {
          result = retryRead(client, step).orElse(result);
        }
        listener.onStep(result);
        asExpected &= result.problem().isEmpty();
      }
    }
    return asExpected;
  }

  /**
   * Retries a read that returned the wrong value. If it soon succeeds, the store merely lags and
   * the description is fine.
   */
  private Optional<Step> retryRead(StoreTrialClient client, StoreTrialStep read)
      throws ClusterFailed {
    List<Step> retries = new ArrayList<>();
    boolean becameCorrect =
        Polling.untilWithLongPauses(
            placeholders.store().failoverTime(),
            () -> {
              retries.add(attempt(client, read));
              return retries.getLast().problem().isEmpty();
            });
    if (!becameCorrect) {
      return Optional.empty();
    }
    listener.notice(
        "the following read was correct only on retry; a run reports stale reads as"
            + " violations, unless the file has promises: {reads: stale}");
    return Optional.of(retries.getLast());
  }

  /**
   * Whether the write of {@link #findServingNode} is visible on every node. No other step detects
   * servers that never formed a cluster.
   */
  boolean isReplicated(List<String> nodes) throws ClusterFailed {
    for (String node : nodes) {
      Polling.Condition<ClusterFailed> hasProbeKey =
          () -> !attemptAt(node, StoreTrialStep.PROBE_READ).isNil();
      if (!Polling.untilWithLongPauses(
          placeholders.store().failoverTime().multipliedBy(ELECTION_ROUNDS_MAX), hasProbeKey)) {
        Step read = attemptAt(node, StoreTrialStep.PROBE_READ);
        listener.onStep(
            new Step(
                read.operation() + " at " + node,
                read.request(),
                read.answer(),
                read.interpretation(),
                "another node has this key: either the servers did not form a cluster, this node"
                    + " lags, or the 'absent' pattern also matches errors",
                /* advice= */ "",
                read.isNil()));
        return false;
      }
    }
    return true;
  }

  private Step attemptAt(String node, StoreTrialStep step) throws ClusterFailed {
    try (StoreTrialClient client = open(node)) {
      return attempt(client, step);
    }
  }

  private StoreTrialClient open(String node) throws ClusterFailed {
    return StoreTrialClient.open(placeholders, placeholders.asSeenFromMinos(node), keys.prefix());
  }

  private Step attempt(StoreTrialClient client, StoreTrialStep step) throws ClusterFailed {
    Op op = keys.toStore(step.op());
    Invocation invocation = new Invocation(op.f(), op.key(), op.value(), op.extra());
    StoreTrialClient.Exchange exchange =
        client.perform(invocation.op(requestIds.incrementAndGet(), op.time(), op.process()));
    Completion completion = keys.fromStore(step.op(), exchange.completion());
    Optional<String> advice = exchange.refusalAdvice().filter(any -> step.expectsRefusedCas());
    boolean isRefusedAsExpected = advice.isPresent() && completion.type() != Op.Type.OK;
    return new Step(
        step.toString(),
        Masker.maskOutput(exchange.request()),
        Masker.maskOutput(exchange.answer()),
        Masker.maskOutput(describe(completion, step)),
        Masker.maskOutput(isRefusedAsExpected ? "" : step.describeMismatch(completion)),
        Masker.maskOutput(advice.orElse("")),
        /* isNil= */ completion.type() == Op.Type.OK && completion.value() == null);
  }

  private static String describe(Completion completion, StoreTrialStep step) {
    if (completion.type() == Op.Type.OK) {
      String value =
          completion.value() == null ? "nil" : ClientProgramProtocol.toJson(completion.value());
      return step.returnsValue() ? "ok " + value : "ok";
    }
    return completion.type().name().toLowerCase(Locale.ROOT)
        + (Mismatch.of(completion.extra()) == Mismatch.YES
            ? ", because the value differed: "
            : ": ")
        + completion.extra().getOrDefault("error", "no reason");
  }
}
