package minos.run.ballast;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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
import minos.run.NodeSwitchingGenerator;
import minos.run.readback.ReadBackLoop;
import minos.run.readback.SideReaders;

/** Reads every ballast (background load) key at each node after healing. Starts on construction. */
final class BallastReadBack implements AutoCloseable {

  /**
   * The timeout at a node that has answered no read. It is short, since that node is probably a
   * follower that never serves reads.
   */
  private static final long FOLLOWER_TIMEOUT_NANOS = 300_000_000;

  /** A node that stops answering gets this part of the timeout, once another has returned all. */
  private static final int FORMER_LEADER_TIMEOUT_DIVISOR = 10;

  private final BallastLoad.LoadContext context;
  private final BallastLedger ledger;
  private final List<BallastViolation> violations;
  private final long timeoutNanos;
  private final long startNanos;
  private final List<NodeReads> nodes = new ArrayList<>();
  private final Set<BallastLedger.Key> keysReadAtAnyNode = new HashSet<>();
  private final BallastRereads rereads = new BallastRereads();
  private long lastReadAtAnyNodeNanos;

  /**
   * Starts the reads at all nodes.
   *
   * @param responsiveNodes the nodes that have answered final reads
   * @param violations receives each wrong result
   */
  BallastReadBack(
      BallastLoad.LoadContext context,
      BallastLedger ledger,
      Set<String> responsiveNodes,
      Duration timeout,
      List<BallastViolation> violations) {
    this.context = context;
    this.ledger = ledger;
    this.violations = violations;
    this.timeoutNanos = timeout.toNanos();
    this.startNanos = elapsedNanos();
    this.lastReadAtAnyNodeNanos = startNanos;
    for (String name : context.nodes()) {
      NodeReads node = new NodeReads(name, responsiveNodes.contains(name));
      nodes.add(node);
      node.start();
    }
  }

  private final class NodeReads implements ReadBackLoop.Check {
    private final String name;
    private final SideReaders readers =
        new SideReaders(context.plan().clients(), context.clients(), context.time(), this);
    private final Map<Invocation, BallastLedger.Key> unread = new LinkedHashMap<>();
    private final Set<BallastLedger.Key> answered = new HashSet<>();
    private final Map<Invocation, Long> startTimes = new HashMap<>();
    private long lastReadAtThisNodeNanos = elapsedNanos();
    private boolean hasEverAnswered;
    private boolean isCutShort;

    NodeReads(String name, boolean hasEverAnswered) {
      this.name = name;
      this.hasEverAnswered = hasEverAnswered;
    }

    void start() {
      // Each node begins elsewhere, so that a slow store soon has returned every key once.
      List<BallastLedger.Key> keys = new ArrayList<>(ledger.keys());
      Collections.rotate(
          keys, keys.size() * context.nodes().indexOf(name) / context.nodes().size());
      keys.forEach(key -> unread.put(NodeSwitchingGenerator.routeTo(name, key.beginRead()), key));
      readers.start(List.copyOf(unread.keySet()));
    }

    @Override
    public Invocation beforeSend(Invocation request) {
      startTimes.put(request, elapsedNanos());
      return request;
    }

    @Override
    public ReadBackLoop.Decision onAnswer(Invocation request, Completion completion) {
      BallastLedger.Key key = Objects.requireNonNull(unread.get(request));
      boolean isOk = completion.type() == Op.Type.OK;
      hasEverAnswered |= isOk;
      BallastCall read =
          BallastCall.of(
              name, Objects.requireNonNull(startTimes.remove(request)), elapsedNanos(), completion);
      Optional<BallastViolation> violation =
          isOk ? ledger.check(key, completion.value(), read) : Optional.empty();
      boolean isAllowedStaleRead =
          !context.plan().forbidsStaleReads()
              && violation.filter(BallastViolation::isStaleValue).isPresent();
      if (isOk && !isAllowedStaleRead) {
        if (answered.add(key)) {
          violation.ifPresent(violations::add);
        }
        keysReadAtAnyNode.add(key);
        lastReadAtThisNodeNanos = elapsedNanos();
        lastReadAtAnyNodeNanos = lastReadAtThisNodeNanos;
        if (rereads.addAndShouldRepeat(name, key, violation) && !hasReadEnough()) {
          return ReadBackLoop.Decision.RETRY;
        }
        unread.remove(request);
        isCutShort = hasReadEnough() && !unread.isEmpty();
        return isCutShort ? ReadBackLoop.Decision.GIVE_UP : ReadBackLoop.Decision.CONTINUE;
      }
      // The read failed, or was stale in a store that may lag for a while.
      if (shouldRetry(/* wasStaleAnswer= */ isOk)) {
        return ReadBackLoop.Decision.RETRY;
      }
      isCutShort = hasEverAnswered && !isOk;
      violation.ifPresent(
          it -> violations.add(it.withRemark("It did not catch up after the healing.")));
      return ReadBackLoop.Decision.GIVE_UP;
    }

    /** A slow store would take minutes for every key at every node. One that lags gets the time. */
    private boolean hasReadEnough() {
      return context.plan().forbidsStaleReads()
          && elapsedNanos() - startNanos >= timeoutNanos
          && keysReadAtAnyNode.size() == ledger.keys().size();
    }

    /**
     * Keeps retrying a failing node until every key was read somewhere; it may end up as the only
     * node that answers.
     */
    private boolean shouldRetry(boolean wasStaleAnswer) {
      boolean hasUnreadKeys = keysReadAtAnyNode.size() < ledger.keys().size();
      if (!wasStaleAnswer && hasUnreadKeys) {
        return elapsedNanos() - lastReadAtAnyNodeNanos < timeoutNanos;
      }
      return elapsedNanos() - lastReadAtThisNodeNanos < nodeTimeoutNanos();
    }

    /** If only the leader serves reads, one that was replaced meanwhile never answers again. */
    private long nodeTimeoutNanos() {
      if (!hasEverAnswered) {
        return FOLLOWER_TIMEOUT_NANOS;
      }
      boolean mayBeFormerLeader = context.plan().forbidsStaleReads() && !fullyReadNodes().isEmpty();
      return mayBeFormerLeader ? timeoutNanos / FORMER_LEADER_TIMEOUT_DIVISOR : timeoutNanos;
    }
  }

  boolean isDone() {
    return nodes.stream().allMatch(node -> node.readers.isDone());
  }

  Optional<BallastViolation> lostKey() {
    return rereads.lost();
  }

  int readKeyCount() {
    return keysReadAtAnyNode.size();
  }

  List<String> fullyReadNodes() {
    return nodes.stream().filter(node -> node.unread.isEmpty()).map(node -> node.name).toList();
  }

  List<String> cutShortNodes() {
    return nodes.stream().filter(node -> node.isCutShort).map(node -> node.name).toList();
  }

  private long elapsedNanos() {
    return context.clock().getAsLong();
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.readers.close());
  }

  /**
   * Chooses the wrong final reads of ballast to repeat, until one key is known to be lost.
   * Otherwise a loss would look like a stale read. Pure.
   */
  private static final class BallastRereads {
    /** Far more than in the history, since thousands of keys may give stale answers by chance. */
    private static final int MISSES_OF_LOST_KEY = 24;

    /** Of the keys that were missed n times, this many divided by n are read again. */
    private static final int KEYS_MAX = 200;

    private final Map<List<Object>, List<BallastViolation>> missesByNodeAndKey = new HashMap<>();
    private final Set<BallastLedger.Key> rightSomewhere = new HashSet<>();
    private final int[] keysByMisses = new int[MISSES_OF_LOST_KEY];
    private Optional<BallastViolation> lost = Optional.empty();

    /** Notes a successful read, and returns whether to repeat it. */
    boolean addAndShouldRepeat(
        String node, BallastLedger.Key key, Optional<BallastViolation> wrong) {
      if (wrong.isEmpty()) {
        rightSomewhere.add(key);
      }
      if (rightSomewhere.contains(key) || lost.isPresent()) {
        return false;
      }
      List<BallastViolation> misses =
          missesByNodeAndKey.computeIfAbsent(List.of(node, key), any -> new ArrayList<>());
      // A damaged value between the misses says nothing about the loss.
      wrong.filter(BallastViolation::isStaleValue).ifPresent(misses::add);
      if (misses.isEmpty()) {
        return false;
      }
      if (misses.size() < MISSES_OF_LOST_KEY) {
        return ++keysByMisses[misses.size()] <= KEYS_MAX / misses.size();
      }
      if (misses.getLast().missesOldChange()) {
        lost = Optional.of(misses.getFirst().repeatedBy(misses));
      }
      return lost.isEmpty();
    }

    /** A key that no node has returned rightly, with its last reads. */
    Optional<BallastViolation> lost() {
      return lost;
    }
  }
}
