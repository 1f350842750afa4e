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
  private static final Duration EFFECT_LIMIT = Duration.ofSeconds(10);

  private final MembershipRequests calls;
  private final List<String> nodes;
  private final MembershipRequestSender sender;
  private final Servers servers;

  /** The spare nodes that have not been started, in their order. */
  private final List<String> waiting = new ArrayList<>();

  /** The nodes that may be learners: a request whose answer was lost may have succeeded. */
  private final Set<String> learners = new HashSet<>();

  /** The voters according to the requests that have succeeded. */
  private final SortedSet<String> known = new TreeSet<>();

  /** The running servers. */
  interface Servers {
    /** Starts a spare node for the first time. */
    void start(String node) throws FaultNotInjected;

    boolean serves(String node);

    /** Those that claim to lead, the latest first; empty if the store does not tell. */
    Optional<List<String>> leaders();
  }

  DescribedStoreMembers(
      RoleDescription role, ClusterPlaceholders cluster, RequestSender sender, Servers servers) {
    this.nodes = cluster.store().withSpares(role);
    this.calls = role.requests().members().orElseThrow();
    this.sender = new MembershipRequestSender(role, cluster, sender);
    this.servers = servers;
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
      return new TreeSet<>(nodes.stream().filter(servers::serves).toList());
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
        case Wish.Transfer(String node) ->
            isAnyDone |= change(successor(node), Change.TRANSFER, outcomes);
      }
    }
    if (!isAnyDone) {
      throw new FaultNotInjected(String.join("; ", outcomes));
    }
    return outcomes;
  }

  private boolean add(String node, List<String> outcomes) {
    boolean needsPromotion = learners.contains(node) && calls.has(Change.PROMOTE);
    return (needsPromotion && change(node, Change.PROMOTE, outcomes))
        || change(node, Change.ADD, outcomes);
  }

  /** A transfer to the leader would do nothing, so then it hands over to another member. */
  private String successor(String node) {
    return leads(node).orElse(false)
        ? known.stream().filter(other -> !other.equals(node)).findFirst().orElse(node)
        : node;
  }

  private Optional<Boolean> leads(String node) {
    return servers.leaders().map(leaders -> leaders.indexOf(node) == 0);
  }

  private boolean change(String node, Change change, List<String> outcomes) {
    String what = change.label() + " " + node + ": ";
    try {
      String done = calls.areAutomatic() ? "servers join by themselves" : request(node, change);
      switch (change) {
        case ADD, PROMOTE -> added(node);
        case REMOVE -> {
          known.remove(node);
          learners.remove(node);
          requireListed(node, false);
        }
        case ADD_LEARNER -> requireListed(node, false);
        case TRANSFER -> {
          if (!Polling.until(EFFECT_LIMIT, () -> leads(node).orElse(true))) {
            throw new FaultNotInjected("accepted, but it does not lead");
          }
        }
      }
      outcomes.add(what + done);
      return true;
    } catch (FaultNotInjected e) {
      outcomes.add(what + e.getMessage());
      return false;
    }
  }

  /** Other nodes may be down when they are added, as after a wipe, and be listed only later. */
  private void added(String node) throws FaultNotInjected {
    known.add(node);
    if (waiting.remove(node)) {
      servers.start(node);
      sender.include(node);
      // Until then it is a voter that cannot vote, which the next fault would not expect.
      boolean unused = Polling.untilAnswered(EFFECT_LIMIT, () -> servers.serves(node));
      requireListed(node, true);
    }
  }

  private void requireListed(String node, boolean isVoter) throws FaultNotInjected {
    Predicate<Set<String>> wanted = voters -> voters.contains(node) == isVoter;
    if (calls
        .list()
        .flatMap(list -> sender.awaitList(list, wanted))
        .filter(wanted.negate())
        .isPresent()) {
      throw new FaultNotInjected(
          "accepted, but 'list' " + (isVoter ? "does not name it" : "names it as a voter"));
    }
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
          calls
              .list()
              .flatMap(list -> sender.awaitList(list, any -> true))
              .orElseThrow(() -> refusal)
              .contains(node);
      boolean isDone =
          isVoter ? change == Change.ADD && waiting.contains(node) : change == Change.REMOVE;
      return isDone ? "done according to the list" : "done by " + sender.change(request, node);
    }
  }
}
