package minos.store.adapter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import minos.cluster.FaultNotInjected;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.MembershipRequests;
import minos.store.description.RoleDescription;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.RequestResult;
import minos.store.request.RequestSender;
import minos.time.Polling;

/** Sends a request about the members to one server after the other, until one accepts it. */
final class MembershipRequestSender {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final ClusterPlaceholders cluster;
  private final RequestSender sender;

  /** For each node, the name that its server has in the store. */
  private final Map<String, String> names = new LinkedHashMap<>();

  /** The last that accepted is first: one that is down or cut off costs the whole patience. */
  private final List<String> order;

  private record Accepted(String node, String text) {}

  MembershipRequestSender(RoleDescription role, ClusterPlaceholders cluster, RequestSender sender) {
    this.cluster = cluster;
    this.sender = sender;
    this.order = new ArrayList<>(role.nodes());
    cluster.store().withSpares(role).forEach(node -> names.put(node, cluster.member(node)));
  }

  /** Asks a spare, too, from now on. */
  void include(String node) {
    order.add(node);
  }

  /**
   * Asks the server that changes last, also afterwards: once removed, it may keep its old list.
   *
   * @return the node that accepted the request
   * @throws FaultNotInjected with the different refusals
   */
  String change(RequestDescription request, String node) throws FaultNotInjected {
    String member = names.getOrDefault(node, node);
    askLast(node);
    Accepted accepted =
        send(
            request, Map.of(MembershipRequests.MEMBER, member, MembershipRequests.MEMBER_ID, node));
    askLast(node);
    return accepted.node();
  }

  private void askLast(String node) {
    if (order.remove(node)) {
      order.add(node);
    }
  }

  SortedSet<String> list(RequestDescription request) throws FaultNotInjected {
    try {
      return named(send(request, Map.of()).text());
    } catch (FaultNotInjected e) {
      throw new FaultNotInjected("no server lists the members: " + e.getMessage(), e);
    }
  }

  /**
   * Asks for the list until it is as wanted, also through an election.
   *
   * @return the last answer; empty if there was none in time
   */
  Optional<SortedSet<String>> awaitList(RequestDescription request, Predicate<Set<String>> wanted) {
    AtomicReference<SortedSet<String>> listed = new AtomicReference<>();
    boolean unused =
        Polling.untilAnswered(
            PATIENCE,
            () -> {
              try {
                listed.set(list(request));
                return wanted.test(listed.get());
              } catch (FaultNotInjected e) {
                return false;
              }
            });
    return Optional.ofNullable(listed.get());
  }

  private Accepted send(RequestDescription request, Map<String, String> more)
      throws FaultNotInjected {
    Set<String> refusals = new LinkedHashSet<>();
    for (String node : List.copyOf(order)) {
      Map<String, String> values =
          Placeholders.ofClient(cluster.fromHere(node), request.request().destination());
      values.putAll(more);
      RequestResult result = sender.ask(request.request(), values, PATIENCE);
      if (request.isOk(result) && result instanceof RequestResult.Answer answer) {
        order.remove(node);
        order.addFirst(node);
        return new Accepted(node, answer.text());
      }
      refusals.add(result.inWords());
    }
    throw new FaultNotInjected(String.join("; ", refusals));
  }

  /** The servers whose name or address is in a text. */
  private SortedSet<String> named(String text) {
    SortedSet<String> named = new TreeSet<>();
    names.forEach((node, name) -> {
      String either =
          "(?<![\\w.])(%s|%s)(?!\\w)".formatted(Pattern.quote(node), Pattern.quote(name));
      if (Pattern.compile(either).matcher(text).find()) {
        named.add(node);
      }
    });
    return named;
  }
}
