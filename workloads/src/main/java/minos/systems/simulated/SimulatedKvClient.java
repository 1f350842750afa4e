package minos.systems.simulated;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import minos.client.ClientCore;
import minos.client.ClientResponse;
import minos.history.Op;
import minos.raft.NodeId;
import minos.raft.RaftRules;
import minos.sim.SimAlarm;
import minos.sim.SimClient;
import minos.sim.SimProgramEnvironment;
import minos.systems.kv.KvOperationTranslator;

/** The client of the reference store in the simulation. */
final class SimulatedKvClient implements SimClient {
  private final SimProgramEnvironment host;
  private final ClientCore core;
  private final boolean readsAnywhere;
  private final SimAlarm alarm;
  private final Map<Long, OperationInProgress> pendingCalls = new HashMap<>();
  private long lastCallId;

  /** The sender of the latest response; each new call clears it. */
  private Optional<String> answeredBy = Optional.empty();

  /**
   * Creates a client that tries the servers in a random order.
   *
   * @param callTimeout time limit of a call
   * @param serverTimeout how long to wait for a server before trying the next
   * @param readsAnywhere whether any server answers reads, instead of only the leader
   */
  SimulatedKvClient(
      SimProgramEnvironment host,
      List<NodeId> servers,
      Duration callTimeout,
      Duration serverTimeout,
      boolean readsAnywhere,
      RaftRules rules) {
    this.host = host;
    this.readsAnywhere = readsAnywhere;
    List<NodeId> shuffled = new ArrayList<>(servers);
    Collections.shuffle(shuffled, new Random(host.random().nextLong()));
    this.core =
        new ClientCore(
            shuffled, callTimeout, serverTimeout, rules, host.random().nextLong(), host.nanos());
    this.alarm = new SimAlarm(host, core::nextDeadlineNanos, this::onAlarm);
  }

  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    if (invocation.extra().get(CONTINUE_AT) instanceof String nodeToSwitchTo) {
      step(new ClientCore.Event.SetReadServer(new NodeId(nodeToSwitchTo)));
    }
    startCall(KvOperationTranslator.of(invocation), done);
  }

  private void startCall(KvOperationTranslator translator, Consumer<Completion> done) {
    answeredBy = Optional.empty();
    long callId = ++lastCallId;
    pendingCalls.put(callId, new OperationInProgress(translator, done));
    step(new ClientCore.Event.Call(callId, translator.call(readsAnywhere)));
  }

  @Override
  public void receive(String from, Object message) {
    if (!(message instanceof ClientResponse response)) {
      throw new IllegalArgumentException(from + " sent " + message);
    }
    answeredBy = Optional.of(from);
    step(new ClientCore.Event.Received(new NodeId(from), response));
  }

  @Override
  public void disconnected(String node) {
    step(new ClientCore.Event.Disconnected(new NodeId(node), "connection lost"));
  }

  @Override
  public void unreachable(String node) {
    step(new ClientCore.Event.Unreachable(new NodeId(node), "connection refused"));
  }

  private void onAlarm() {
    if (pendingCalls.size() > 1) {
      answeredBy = Optional.empty(); // The last response may belong to another operation.
    }
    step(); // Only the tick, so that the core notices its deadline.
  }

  /**
   * Feeds events to the core, after a tick that updates its clock. The resulting effects run after
   * all events, since a completion may start the next operation.
   */
  private void step(ClientCore.Event... events) {
    List<ClientCore.Effect> effects = new ArrayList<>();
    core.step(new ClientCore.Event.Tick(host.nanos()), effects::add);
    for (ClientCore.Event event : events) {
      core.step(event, effects::add);
    }
    effects.forEach(this::perform);
    alarm.update();
  }

  private void perform(ClientCore.Effect effect) {
    switch (effect) {
      case ClientCore.Effect.Send send -> host.send(send.to().name(), send.request());
      case ClientCore.Effect.Finish finish -> {
        OperationInProgress finishedCall = pendingCalls.remove(finish.call());
        if (finishedCall == null) {
          throw new IllegalStateException(host.name() + " completed twice: " + finish);
        }
        switch (finishedCall.translator.nextStep(finish.outcome(), answeredBy)) {
          case KvOperationTranslator.Step.NextRequest(KvOperationTranslator next) ->
              startCall(next, finishedCall.done);
          case KvOperationTranslator.Step.End(Completion completion) ->
              finishedCall.done.accept(completion);
        }
      }
    }
  }

  /** Does nothing: an operation in progress ends together with its process. */
  @Override
  public void close() {}

  private record OperationInProgress(KvOperationTranslator translator, Consumer<Completion> done) {}
}
