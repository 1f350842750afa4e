package minos.raft.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import minos.client.CallOutcome;
import minos.client.ClientCall;
import minos.client.ClientCore;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.kv.Command;
import minos.kv.Command.Change;
import minos.kv.StateQuery;
import minos.kv.StoredQueue;
import minos.raft.NodeId;
import minos.raft.RaftRules;

/**
 * A client with random requests, some of them concurrent. Some clients only read: they stay with a
 * deposed leader as long as it answers.
 */
final class RandomClient implements ServerCaller {
  private static final Duration LIMIT = Duration.ofSeconds(2);
  private static final int KEYS = 3;
  private static final int VALUES = 4;

  private final int number;
  private final List<NodeId> servers;
  private final RaftRules rules;
  private final SplittableRandom random;
  private final RandomCluster cluster;
  private final boolean onlyReads;
  private final int callsAtATime;
  private ClientCore core;

  /** The call of each change, by identity, since equal changes may be requested more than once. */
  private final IdentityHashMap<Change, Long> wanted = new IdentityHashMap<>();

  private final Map<Long, Command.InSession> sent = new HashMap<>();
  private boolean silent;
  private long answered;
  private long lastCall;
  private int life;

  RandomClient(
      int number,
      List<NodeId> servers,
      RaftRules rules,
      SplittableRandom random,
      RandomCluster cluster) {
    this.number = number;
    this.servers = servers;
    this.rules = rules;
    this.random = random;
    this.cluster = cluster;
    this.onlyReads = random.nextInt(3) == 0;
    this.callsAtATime = 1 + number % 3;
    this.core = fresh();
  }

  private ClientCore fresh() {
    life++;
    for (int i = 0; i < callsAtATime; i++) {
      beginSoon();
    }
    return new ClientCore(servers, LIMIT, rules, random.nextLong(), cluster.now());
  }

  /** Ends the client's requests. */
  void silence() {
    silent = true;
  }

  long answered() {
    return answered;
  }

  @Override
  public long deadline() {
    return core.nextDeadlineNanos();
  }

  @Override
  public void tick(long now) {
    step(new ClientCore.Event.Tick(now));
  }

  /** Ignores responses to a process that has been replaced. */
  @Override
  public void receive(long now, int process, NodeId from, ClientResponse response) {
    if (process == life) {
      tick(now);
      step(new ClientCore.Event.Received(from, response));
    }
  }

  private void begin() {
    tick(cluster.now());
    String key = "k" + random.nextInt(KEYS);
    long call = ++lastCall;
    step(
        switch (random.nextInt(onlyReads ? 2 : 9)) {
          case 0, 1 ->
              new ClientCore.Event.Call(
                  call, new ClientCall.Read(new StateQuery.Get(key), number % 2 == 1));
          case 2, 3 -> change(call, new Change.Put(key, value()));
          case 4 -> change(call, new Change.CompareAndSet(key, value(), value()));
          case 5 -> change(call, new StoredQueue.Create("q"));
          case 6 -> change(call, new StoredQueue.Push(ExactlyOnceModel.QUEUE, value()));
          case 7 -> change(call, new StoredQueue.Pop(ExactlyOnceModel.QUEUE));
          default -> change(call, new Change.Delete(key));
        });
  }

  private ClientCore.Event change(long call, Change change) {
    wanted.put(change, call);
    return new ClientCore.Event.Call(call, new ClientCall.Change(change));
  }

  private String value() {
    return "v" + random.nextInt(VALUES);
  }

  private void step(ClientCore.Event event) {
    core.step(
        event,
        effect -> {
          switch (effect) {
            case ClientCore.Effect.Send(NodeId to, ClientRequest request) -> {
              note(request);
              cluster.request(number, life, to, request);
            }
            case ClientCore.Effect.Finish(long call, CallOutcome outcome) -> finish(call, outcome);
          }
        });
  }

  /** Records the session and sequence number of a call. */
  private void note(ClientRequest request) {
    if (request instanceof ClientRequest.Propose(long ignored, Command command)
        && command instanceof Command.InSession in) {
      Long call = wanted.get(in.change());
      if (call != null) {
        sent.put(call, in);
      }
    }
  }

  /** After an unknown outcome, sometimes continues as a new process. */
  private void finish(long call, CallOutcome outcome) {
    Command.InSession last = sent.remove(call);
    switch (outcome) {
      case CallOutcome.Ok ok -> answered++;
      case CallOutcome.Administered administered -> {}
      case CallOutcome.Rejected rejected -> {
        if (last != null) {
          cluster.model().onRejected(last.session(), last.sequence());
        }
      }
      case CallOutcome.Indeterminate indeterminate -> {
        if (random.nextBoolean()) {
          core = fresh();
          return;
        }
      }
    }
    beginSoon();
  }

  private void beginSoon() {
    int thisLife = life;
    cluster.schedule(
        1 + random.nextLong(5_000_000),
        () -> {
          if (life == thisLife && !silent) {
            begin();
          }
        });
  }
}
