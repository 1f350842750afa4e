package minos.store.adapter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.MembershipRequests;
import minos.store.description.MembershipRequests.Change;
import minos.store.description.RoleDescription;
import minos.store.request.RequestDescription;
import minos.store.request.RequestSender;
import minos.time.Polling;

/**
 * Changes the members of a described store with the requests in its description, one after the
 * other.
 */
final class DescribedStoreMembers implements Members {
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);

  private final MembershipRequests requests;
  private final List<String> nodes;
  private final MembershipRequestSender sender;
  private final Servers servers;

  /** The spare nodes that have not been started, in their order. */
  private final List<String> unstartedSpares = new ArrayList<>();

  /** The nodes that may be learners: a request whose answer was lost may have succeeded. */
  private final Set<String> learners = new HashSet<>();

  /** The voters according to the requests that have succeeded. */
  private final SortedSet<String> knownVoters = new TreeSet<>();

  /** The running servers. */
  interface Servers {
    /** Starts a spare node for the first time. */
    void start(String node) throws FaultNotInjected;

    boolean isServing(String node);

    /**
     * The nodes that claim to lead, the latest first; empty if the store does not report its
     * leader.
     */
    Optional<List<String>> leaders();
  }

  DescribedStoreMembers(
      RoleDescription role, ClusterPlaceholders cluster, RequestSender sender, Servers servers) {
    this.nodes = cluster.store().nodesAndSpares(role);
    this.requests = role.requests().members().orElseThrow();
    this.sender = new MembershipRequestSender(role, cluster, sender);
    this.servers = servers;
    knownVoters.addAll(role.nodes());
    unstartedSpares.addAll(nodes);
    unstartedSpares.removeAll(knownVoters);
  }

  /**
   * The voters that the store lists; if it has no request for that, the voters according to earlier
   * changes.
   */
  @Override
  public synchronized SortedSet<String> voters() throws FaultNotInjected {
    if (requests.isAutoJoin()) {
      return new TreeSet<>(nodes.stream().filter(servers::isServing).toList());
    }
    return requests.listRequest().isEmpty()
        ? new TreeSet<>(knownVoters)
        : sender.listVoters(requests.listRequest().get());
  }

  @Override
  public synchronized List<String> expected(List<String> all) {
    return all.stream()
        .filter(node -> nodes.contains(node) && !unstartedSpares.contains(node))
        .toList();
  }

  @Override
  public synchronized List<String> spares() {
    return List.copyOf(unstartedSpares);
  }

  @Override
  public boolean mustJoinBeforeStart() {
    return !requests.isAutoJoin();
  }

  /**
   * Requests the changes in order, and describes the outcome of each.
   *
   * @throws FaultNotInjected if the store has refused all changes
   */
  @Override
  public synchronized List<String> ask(List<Wish> wishes) throws FaultNotInjected {
    List<String> outcomes = new ArrayList<>();
    boolean isAnyDone = requests.isAutoJoin();
    for (Wish wish : wishes) {
      switch (wish) {
        case Wish.Add(String node) -> isAnyDone |= add(node, outcomes);
        case Wish.Remove(List<String> targets) -> {
          for (String node : targets) {
            isAnyDone |= tryChange(node, Change.REMOVE, outcomes);
          }
        }
        case Wish.Learn(List<String> targets) -> {
          learners.addAll(targets);
          for (String node : targets) {
            isAnyDone |= tryChange(node, Change.ADD_LEARNER, outcomes);
          }
        }
        case Wish.Transfer(String node) ->
            isAnyDone |= tryChange(transferTarget(node), Change.TRANSFER, outcomes);
      }
    }
    if (!isAnyDone) {
      throw new FaultNotInjected(String.join("; ", outcomes));
    }
    return outcomes;
  }

  private boolean add(String node, List<String> outcomes) {
    boolean needsPromotion = learners.contains(node) && requests.has(Change.PROMOTE);
    return (needsPromotion && tryChange(node, Change.PROMOTE, outcomes))
        || tryChange(node, Change.ADD, outcomes);
  }

  /**
   * Returns the target of a leadership transfer: the given node, or another member if that node
   * already leads.
   */
  private String transferTarget(String node) {
    return isLeader(node).orElse(false)
        ? knownVoters.stream().filter(other -> !other.equals(node)).findFirst().orElse(node)
        : node;
  }

  private Optional<Boolean> isLeader(String node) {
    return servers.leaders().map(leaders -> leaders.indexOf(node) == 0);
  }

  private boolean tryChange(String node, Change change, List<String> outcomes) {
    String prefix = change.label() + " " + node + ": ";
    try {
      String outcome =
          requests.isAutoJoin() ? "servers join by themselves" : sendChange(node, change);
      switch (change) {
        case ADD, PROMOTE -> completeAddition(node);
        case REMOVE -> {
          knownVoters.remove(node);
          learners.remove(node);
          requireListed(node, false);
        }
        case ADD_LEARNER -> requireListed(node, false);
        case TRANSFER -> {
          if (!Polling.until(CHANGE_TIMEOUT, () -> isLeader(node).orElse(true))) {
            throw new FaultNotInjected("accepted, but it does not lead");
          }
        }
      }
      outcomes.add(prefix + outcome);
      return true;
    } catch (FaultNotInjected e) {
      outcomes.add(prefix + e.getMessage());
      return false;
    }
  }

  /**
   * Records a new voter. A spare is also started, and must appear in the member list. Other nodes
   * may be down, as after a wipe, and appear later.
   */
  private void completeAddition(String node) throws FaultNotInjected {
    knownVoters.add(node);
    if (unstartedSpares.remove(node)) {
      servers.start(node);
      sender.addServer(node);
      // Until the node serves, it is a voter that cannot vote, which the next fault would not
      // expect.
      boolean unused = Polling.untilAnswered(CHANGE_TIMEOUT, () -> servers.isServing(node));
      requireListed(node, true);
    }
  }

  private void requireListed(String node, boolean isVoter) throws FaultNotInjected {
    Predicate<Set<String>> isAsExpected = voters -> voters.contains(node) == isVoter;
    if (requests
        .listRequest()
        .flatMap(list -> sender.awaitList(list, isAsExpected))
        .filter(isAsExpected.negate())
        .isPresent()) {
      throw new FaultNotInjected(
          "accepted, but 'list' " + (isVoter ? "does not name it" : "names it as a voter"));
    }
  }

  /**
   * Sends a membership change. A change may cause an election, which loses its answer and blocks
   * the next change. So a change that no server accepts is retried once, unless the voter list
   * shows that it took effect.
   */
  private String sendChange(String node, Change change) throws FaultNotInjected {
    RequestDescription request = Objects.requireNonNull(requests.changes().get(change));
    try {
      return "done by " + sender.sendChange(request, node);
    } catch (FaultNotInjected refusal) {
      boolean isVoter =
          requests
              .listRequest()
              .flatMap(list -> sender.awaitList(list, any -> true))
              .orElseThrow(() -> refusal)
              .contains(node);
      boolean isDone =
          isVoter
              ? change == Change.ADD && unstartedSpares.contains(node)
              : change == Change.REMOVE;
      return isDone ? "done according to the list" : "done by " + sender.sendChange(request, node);
    }
  }

  /** Such a restart is only available if the description promises that. */
  @Override
  public boolean acceptsEmptyMember() {
    return true;
  }
}
