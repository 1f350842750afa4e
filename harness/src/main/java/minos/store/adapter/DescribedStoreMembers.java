package minos.store.adapter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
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
  private static final Duration SERVING_LIMIT = Duration.ofSeconds(10);

  private final MembershipRequests calls;
  private final List<String> nodes;
  private final MembershipRequestSender sender;
  private final Predicate<String> serves;
  private final Starter starter;

  /** The spare nodes that have not been started, in their order. */
  private final List<String> waiting = new ArrayList<>();

  /** The nodes that may be learners: a request whose answer was lost may have succeeded. */
  private final Set<String> learners = new HashSet<>();

  /** The voters according to the requests that have succeeded. */
  private final SortedSet<String> known = new TreeSet<>();

  /** Starts a spare node for the first time. */
  interface Starter {
    void start(String node) throws FaultNotInjected;
  }

  /**
   * @param serves whether a node answers now
   */
  DescribedStoreMembers(
      RoleDescription role,
      ClusterPlaceholders cluster,
      RequestSender sender,
      Predicate<String> serves,
      Starter starter) {
    this.nodes = cluster.store().withSpares(role);
    this.calls = role.requests().members().orElseThrow();
    this.sender = new MembershipRequestSender(role, cluster, sender);
    this.serves = serves;
    this.starter = starter;
    known.addAll(role.nodes());
    waiting.addAll(nodes);
    waiting.removeAll(known);
  }

  /**
   * The voters that the store lists; if it has no request for that, the voters according to earlier
   * changes.
   */
  @Override
  public synchronized SortedSet<String> voters() throws FaultNotInjected {
    if (calls.areAutomatic()) {
      return new TreeSet<>(nodes.stream().filter(serves).toList());
    }
    return calls.list().isEmpty() ? new TreeSet<>(known) : sender.list(calls.list().get());
  }

  @Override
  public synchronized List<String> expected(List<String> all) {
    return all.stream().filter(node -> nodes.contains(node) && !waiting.contains(node)).toList();
  }

  @Override
  public synchronized List<String> spares() {
    return List.copyOf(waiting);
  }

  @Override
  public boolean mustJoinBeforeStart() {
    return !calls.areAutomatic();
  }

  /**
   * @throws FaultNotInjected if the store has refused all changes
   */
  @Override
  public synchronized List<String> ask(List<Wish> wishes) throws FaultNotInjected {
    List<String> outcomes = new ArrayList<>();
    boolean isAnyDone = calls.areAutomatic();
    for (Wish wish : wishes) {
      switch (wish) {
        case Wish.Add(String node) -> isAnyDone |= add(node, outcomes);
        case Wish.Remove(List<String> some) -> {
          for (String node : some) {
            isAnyDone |= change(node, Change.REMOVE, outcomes);
          }
        }
        case Wish.Learn(List<String> some) -> {
          learners.addAll(some);
          for (String node : some) {
            isAnyDone |= change(node, Change.ADD_LEARNER, outcomes);
          }
        }
        case Wish.Transfer(String node) -> isAnyDone |= change(node, Change.TRANSFER, outcomes);
      }
    }
    if (!isAnyDone) {
      throw new FaultNotInjected(String.join("; ", outcomes));
    }
    return outcomes;
  }

  private boolean add(String node, List<String> outcomes) throws FaultNotInjected {
    boolean needsPromotion = learners.contains(node) && calls.has(Change.PROMOTE);
    if (!(needsPromotion && change(node, Change.PROMOTE, outcomes))
        && !change(node, Change.ADD, outcomes)) {
      return false;
    }
    learners.remove(node);
    if (waiting.remove(node)) {
      starter.start(node);
      sender.include(node);
      // Until then it is a voter that cannot vote, which the next fault would not expect.
      boolean unused = Polling.untilAnswered(SERVING_LIMIT, () -> serves.test(node));
    }
    return true;
  }

  private boolean change(String node, Change change, List<String> outcomes) {
    String what = change.label() + " " + node + ": ";
    try {
      outcomes.add(
          what + (calls.areAutomatic() ? "servers join by themselves" : request(node, change)));
    } catch (FaultNotInjected e) {
      outcomes.add(what + e.getMessage());
      return false;
    }
    switch (change) {
      case ADD, PROMOTE -> known.add(node);
      case REMOVE -> known.remove(node);
      case ADD_LEARNER, TRANSFER -> {}
    }
    return true;
  }

  /**
   * A change may cause an election, in which its own answer is lost and the next change is refused.
   * So if no server accepts it, the list of voters decides, or it gets a second try.
   */
  private String request(String node, Change change) throws FaultNotInjected {
    RequestDescription request = Objects.requireNonNull(calls.changes().get(change));
    try {
      return "done by " + sender.change(request, node);
    } catch (FaultNotInjected refusal) {
      boolean isVoter =
          calls.list().flatMap(sender::awaitList).orElseThrow(() -> refusal).contains(node);
      boolean isDone =
          isVoter ? change == Change.ADD && waiting.contains(node) : change == Change.REMOVE;
      return isDone ? "done according to the list" : "done by " + sender.change(request, node);
    }
  }
}
