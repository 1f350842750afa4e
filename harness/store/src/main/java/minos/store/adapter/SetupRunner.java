package minos.store.adapter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest.Setup;
import minos.host.cluster.ClusterReadiness;
import minos.secret.Masker;
import minos.secret.SecretRules;
import minos.store.description.SetupStep;
import minos.store.description.StoreDescription;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.RequestDescription.ValueLocator;
import minos.store.request.RequestResult;
import minos.store.request.RequestTemplate;
import minos.store.request.TextTemplate;
import minos.time.Polling;
import minos.time.RealTime;

/** Runs the {@code setup} steps of a description, and keeps the values that they hand on. */
final class SetupRunner implements AutoCloseable {
  private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

  private final StoreDescription store;
  private final ServerProbe probe;
  private final ServerShell shell;
  private final Setup setup;
  private final List<SetupStep> pendingSteps;

  /** The thread that repeats the steps for the latest restart of each node. */
  private final Map<String, Thread> repeaters = new ConcurrentHashMap<>();

  private volatile boolean isClosed;

  /** What one attempt of a step gave; the problem is empty if it succeeded. */
  private record Reply(String problem, String answer) {}

  SetupRunner(ServerProbe probe, ServerShell shell, Setup setup) {
    this.store = probe.placeholders().store();
    this.probe = probe;
    this.shell = shell;
    this.setup = setup;
    this.pendingSteps =
        new ArrayList<>(store.setup().stream().filter(it -> it.isFor(setup.workload())).toList());
  }

  /** Runs the steps for which the start of these nodes waits. */
  void runBefore(List<String> nodes, ClusterReadiness readiness) throws ClusterFailed {
    List<String> roles = nodes.stream().map(node -> store.roleOf(node).name()).toList();
    for (SetupStep step : List.copyOf(pendingSteps)) {
      if (step.beforeRole().filter(roles::contains).isPresent()) {
        run(step, readiness);
        pendingSteps.remove(step);
      }
    }
  }

  /** Runs the other steps. From then on, each restart is followed by the steps that it needs. */
  void runRemaining(ClusterReadiness readiness) throws ClusterFailed {
    for (SetupStep step : pendingSteps) {
      run(step, readiness);
    }
    for (String node : setup.nodes()) {
      List<SetupStep> steps = stepsAfterRestart(node);
      if (!steps.isEmpty()) {
        probe.servers().node(node).onLaunch(() -> startRepeating(steps, node));
      }
    }
  }

  private List<SetupStep> stepsAfterRestart(String node) {
    return store.setup().stream()
        .filter(step -> step.scope() == SetupStep.Scope.EACH_START && step.isFor(setup.workload()))
        .filter(step -> store.nodesAndSpares(store.role(step.role())).contains(node))
        .toList();
  }

  private void run(SetupStep step, ClusterReadiness readiness) throws ClusterFailed {
    List<String> nodes = store.role(step.role()).nodes();
    for (String node : step.scope() == SetupStep.Scope.FIRST_SERVER ? nodes.subList(0, 1) : nodes) {
      AtomicReference<Reply> lastReply = new AtomicReference<>(new Reply("", ""));
      RealTime stopwatch = new RealTime();
      Optional<String> unusedTimeoutMessage =
          readiness.await(
              "setting up " + node + " (" + step.location() + ")",
              step.retryTimeout(),
              () -> {
                lastReply.set(attempt(step, node));
                return lastReply.get().problem().isEmpty()
                    || stopwatch.nanos() >= step.retryTimeout().toNanos();
              });
      Reply reply = lastReply.get();
      // Also after a failure, whose message quotes the answer and so must mask the values.
      String keepProblem = keep(step, reply.answer());
      String problem = reply.problem().isEmpty() ? keepProblem : reply.problem();
      if (!problem.isEmpty()) {
        throw new ClusterFailed(failureMessage(step, node, problem));
      }
    }
  }

  private void startRepeating(List<SetupStep> steps, String node) {
    Thread repeater = Thread.ofVirtual().unstarted(() -> steps.forEach(it -> repeat(it, node)));
    repeaters.put(node, repeater);
    repeater.start();
  }

  /** Has no time limit, since other faults may keep the server from answering for long. */
  private void repeat(SetupStep step, String node) {
    RealTime stopwatch = new RealTime();
    boolean hasNoticed = false;
    while (!isClosed && Thread.currentThread().equals(repeaters.get(node))) {
      String problem = attempt(step, node).problem();
      if (problem.isEmpty()) {
        return;
      }
      if (!hasNoticed && stopwatch.nanos() > store.roleOf(node).server().startTimeout().toNanos()) {
        hasNoticed = true;
        setup.progress().notice("after a restart: " + failureMessage(step, node, problem));
      }
      Polling.pause(RETRY_PAUSE);
    }
  }

  private static String failureMessage(SetupStep step, String node, String problem) {
    return "%s: this step of 'setup' failed on %s: %s"
        .formatted(step.location(), node, Masker.maskOutput(problem));
  }

  private Reply attempt(SetupStep step, String node) {
    RequestDescription call = step.request();
    if (call.request() instanceof RequestTemplate.Command(List<TextTemplate> script)) {
      // Fill in only the cluster's placeholders; ServerShell fills in those of the server.
      Map<String, String> clusterValues = probe.placeholders().valuesForServer(node).asStrings();
      clusterValues
          .keySet()
          .removeAll(Placeholders.values(probe.placeholders().asSeenByPeers(node)).keySet());
      ServerShell.FinishedCommand finished =
          shell.run(script.getFirst().fillPartially(clusterValues), node);
      return new Reply(finished.succeeded() ? "" : finished.toString(), finished.answer());
    }
    RequestResult result = probe.send(call, node, ServerShell.COMMAND_TIMEOUT);
    return new Reply(
        call.isOk(result) ? "" : result.describe(),
        result instanceof RequestResult.Answer answer ? answer.text() : "");
  }

  /** Keeps and masks the values in an answer. Returns an error message, or "" if it has all. */
  private String keep(SetupStep step, String answer) {
    List<String> missing = new ArrayList<>();
    for (Map.Entry<String, ValueLocator> kept : step.keptValues().entrySet()) {
      Optional<String> value = kept.getValue().findString(answer);
      if (value.isPresent()) {
        Masker.learn(SecretRules.inKeptValue(kept.getKey(), value.get()));
        probe.placeholders().keep(kept.getKey(), value.get());
      } else {
        missing.add(kept.getKey());
      }
    }
    return missing.isEmpty()
        ? ""
        : "its answer, which may be secret, has no value for %s; correct 'keep'"
            .formatted(String.join(", ", missing));
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
