package minos.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import minos.cluster.Client.Completion;
import minos.cluster.ClusterFailed;
import minos.cluster.Secrets;
import minos.history.Op;
import minos.store.StoreTrial.Listener;
import minos.store.StoreTrial.Step;
import minos.store.client.RunKeys;
import minos.store.description.ClusterPlaceholders;
import minos.store.request.ClientProgramProtocol;
import minos.time.Polling;

/** Performs the steps of a {@link StoreTrial} at the nodes of a running cluster. */
record StoreTrialSender(
    ClusterPlaceholders places, RunKeys keys, Listener listener, AtomicInteger requestIds) {
  /** A new cluster may need several rounds to elect its first leader. */
  private static final int ELECTIONS = 5;

  /** Finds a node that takes changes; in many stores only the leader does. */
  Optional<String> firstSuccess(List<String> nodes, StoreTrialStep probe) throws ClusterFailed {
    listener.at("waiting for the first successful " + probe.op().f(), "");
    List<String> serving = new ArrayList<>();
    boolean unused =
        Polling.untilAnswered(
            places.store().takeover().multipliedBy(ELECTIONS),
            () -> {
              for (String node : nodes) {
                if (once(node, probe).objection().isEmpty()) {
                  return serving.add(node);
                }
              }
              return false;
            });
    return serving.stream().findFirst();
  }

  boolean tryAll(String node, List<StoreTrialStep> steps) throws ClusterFailed {
    boolean asExpected = true;
    try (StoreTrialClient client = open(node)) {
      for (StoreTrialStep step : steps) {
        Step tried = attempt(client, step);
        if (asExpected && !tried.objection().isEmpty() && step.op().f().equals("read")) {
          tried = later(client, step).orElse(tried);
        }
        listener.tried(tried);
        asExpected &= tried.objection().isEmpty();
      }
    }
    return asExpected;
  }

  /** If a read is right a moment later, the store is late, and its description is not wrong. */
  private Optional<Step> later(StoreTrialClient client, StoreTrialStep read) throws ClusterFailed {
    List<Step> repeats = new ArrayList<>();
    boolean isRight =
        Polling.untilAnswered(
            places.store().takeover(),
            () -> {
              repeats.add(attempt(client, read));
              return repeats.getLast().objection().isEmpty();
            });
    Optional<Step> right = isRight ? Optional.of(repeats.getLast()) : Optional.empty();
    right.ifPresent(any ->
        listener.notice(
            "the next read was right only when repeated; a run takes an old value for a"
                + " violation, unless the file has promises: {reads: stale}"));
    return right;
  }

  /** Servers that have not found one another pass all other steps, each on its own. */
  boolean isReplicated(List<String> nodes) throws ClusterFailed {
    for (String node : nodes) {
      Polling.Condition<ClusterFailed> knows = () -> !once(node, StoreTrialStep.PROBE_READ).isNil();
      if (!Polling.untilAnswered(places.store().takeover().multipliedBy(ELECTIONS), knows)) {
        Step read = once(node, StoreTrialStep.PROBE_READ);
        listener.tried(
            new Step(
                read.operation() + " at " + node,
                read.request(),
                read.answer(),
                read.understood(),
                "another node has this key: the servers form no cluster, this one lags, or 'absent'"
                    + " also fits a refusal",
                read.isNil()));
        return false;
      }
    }
    return true;
  }

  private Step once(String node, StoreTrialStep step) throws ClusterFailed {
    try (StoreTrialClient client = open(node)) {
      return attempt(client, step);
    }
  }

  private StoreTrialClient open(String node) throws ClusterFailed {
    return StoreTrialClient.of(places, places.fromHere(node), keys.prefix());
  }

  private Step attempt(StoreTrialClient client, StoreTrialStep step) throws ClusterFailed {
    Op op = keys.sent(step.op());
    StoreTrialClient.Exchange exchange =
        client.ask(
            new Op(
                requestIds.incrementAndGet(),
                op.time(),
                op.process(),
                op.type(),
                op.f(),
                op.key(),
                op.value(),
                op.extra()));
    Completion completion = keys.received(step.op(), exchange.completion());
    Secrets secrets = places.store().source().secrets();
    return new Step(
        step.toString(),
        secrets.mask(exchange.request()),
        secrets.mask(exchange.answer()),
        secrets.mask(words(completion, step)),
        secrets.mask(step.objection(completion)),
        completion.type() == Op.Type.OK && completion.value() == null);
  }

  private static String words(Completion completion, StoreTrialStep step) {
    if (completion.type() == Op.Type.OK) {
      String value =
          completion.value() == null ? "nil" : ClientProgramProtocol.text(completion.value());
      return step.returnsValue() ? "ok " + value : "ok";
    }
    return completion.type().name().toLowerCase(Locale.ROOT)
        + ": "
        + completion.extra().getOrDefault("error", "no reason");
  }
}
