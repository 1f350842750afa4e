package minos.run.ballast;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.NodeSwitches;
import minos.run.readback.ReadBackLoop;
import minos.run.readback.SideReaders;

/** Reads every key of ballast at each node, after all faults are healed. Begins at once. */
final class BallastReadBack implements AutoCloseable {

  /** A node that has refused the workload's final reads is probably a follower that always does. */
  private static final long SHORT_PATIENCE_NANOS = 300_000_000;

  private final BallastLoad.Setting setting;
  private final BallastLedger ledger;
  private final List<WrongBallast> violations;
  private final long patienceNanos;
  private final List<NodeReads> nodes = new ArrayList<>();
  private final Set<BallastLedger.Key> shown = new HashSet<>();
  private long lastProgressNanos;

  /**
   * @param answering the nodes that have answered final reads
   * @param violations receives each wrong result
   */
  BallastReadBack(
      BallastLoad.Setting setting,
      BallastLedger ledger,
      Set<String> answering,
      Duration patience,
      List<WrongBallast> violations) {
    this.setting = setting;
    this.ledger = ledger;
    this.violations = violations;
    this.patienceNanos = patience.toNanos();
    this.lastProgressNanos = nanos();
    for (String name : setting.nodes()) {
      NodeReads node = new NodeReads(name, answering.contains(name));
      nodes.add(node);
      node.start();
    }
  }

  private final class NodeReads implements ReadBackLoop.Check {
    private final String name;
    private final SideReaders readers =
        new SideReaders(setting.plan().clients(), setting.clients(), setting.time(), this);
    private final Map<Invocation, BallastLedger.Key> unread = new LinkedHashMap<>();
    private final Map<Invocation, Long> began = new HashMap<>();
    private long progressNanos = nanos();
    private boolean answers;

    NodeReads(String name, boolean answers) {
      this.name = name;
      this.answers = answers;
    }

    void start() {
      ledger.keys().forEach(key -> unread.put(NodeSwitches.at(name, key.beginRead()), key));
      readers.start(List.copyOf(unread.keySet()));
    }

    @Override
    public Invocation begin(Invocation request) {
      began.put(request, nanos());
      return request;
    }

    @Override
    public ReadBackLoop.Decision ended(Invocation request, Completion completion) {
      BallastLedger.Key key = Objects.requireNonNull(unread.get(request));
      boolean isOk = completion.type() == Op.Type.OK;
      answers |= isOk;
      BallastCall read =
          BallastCall.of(name, Objects.requireNonNull(began.remove(request)), nanos(), completion);
      Optional<WrongBallast> wrong =
          isOk ? ledger.check(key, completion.value(), read) : Optional.empty();
      boolean mayBeLate =
          !setting.plan().readsAreCurrent() && wrong.filter(WrongBallast::wasOnceRight).isPresent();
      if (isOk && !mayBeLate) {
        wrong.ifPresent(violations::add);
        shown.add(key);
        unread.remove(request);
        progressNanos = nanos();
        lastProgressNanos = progressNanos;
        return ReadBackLoop.Decision.CONTINUE;
      }
      if (isWorthWaiting(isOk)) {
        return ReadBackLoop.Decision.RETRY;
      }
      wrong.ifPresent(it -> violations.add(it.and("It did not catch up after the healing.")));
      return ReadBackLoop.Decision.GIVE_UP;
    }

    /** While some keys are unread, any node may become the only one that answers. */
    private boolean isWorthWaiting(boolean hasAnsweredNow) {
      if (!hasAnsweredNow && shown.size() < ledger.keys().size()) {
        return nanos() - lastProgressNanos < patienceNanos;
      }
      return nanos() - progressNanos < (answers ? patienceNanos : SHORT_PATIENCE_NANOS);
    }
  }

  boolean isDone() {
    return nodes.stream().allMatch(node -> node.readers.isDone());
  }

  int keysShown() {
    return shown.size();
  }

  List<String> completeNodes() {
    return nodes.stream().filter(node -> node.unread.isEmpty()).map(node -> node.name).toList();
  }

  private long nanos() {
    return setting.clock().getAsLong();
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.readers.close());
  }
}
