package minos.run.ballast;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.readback.ReadBackLoop;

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
      for (int reader = 0; reader < setting.plan().clients(); reader++) {
        node.loop.startReader(List.of(name), setting.clients());
      }
    }
  }

  private final class NodeReads {
    private final String name;
    private final ReadBackLoop<BallastLedger.Key> loop =
        new ReadBackLoop<>(ledger.keys(), this::begin, this::check, setting.time());
    private final Map<BallastLedger.Key, Long> began = new HashMap<>();
    private long progressNanos = nanos();
    private boolean answers;

    NodeReads(String name, boolean answers) {
      this.name = name;
      this.answers = answers;
    }

    private Invocation begin(BallastLedger.Key key) {
      began.put(key, nanos());
      return key.beginRead();
    }

    private ReadBackLoop.Decision check(BallastLedger.Key key, Map<String, Completion> byNode) {
      Completion completion = Objects.requireNonNull(byNode.get(name));
      boolean isOk = completion.type() == Op.Type.OK;
      answers |= isOk;
      BallastCall read =
          BallastCall.of(name, Objects.requireNonNull(began.remove(key)), nanos(), completion);
      Optional<WrongBallast> wrong =
          isOk ? ledger.check(key, completion.value(), read) : Optional.empty();
      boolean mayBeLate =
          !setting.plan().readsAreCurrent() && wrong.filter(WrongBallast::wasOnceRight).isPresent();
      if (isOk && !mayBeLate) {
        wrong.ifPresent(violations::add);
        shown.add(key);
        progressNanos = nanos();
        lastProgressNanos = progressNanos;
        return ReadBackLoop.Decision.ACCEPT;
      }
      if (isWorthWaiting(isOk)) {
        return ReadBackLoop.Decision.RETRY_AFTER_OTHER_KEYS;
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
    return nodes.stream().allMatch(node -> node.loop.isDone());
  }

  int keysShown() {
    return shown.size();
  }

  List<String> completeNodes() {
    return nodes.stream()
        .filter(node -> node.loop.hasAcceptedAll())
        .map(node -> node.name)
        .toList();
  }

  private long nanos() {
    return setting.clock().getAsLong();
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.loop.close());
  }
}
