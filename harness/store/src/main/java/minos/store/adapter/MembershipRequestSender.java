package minos.store.adapter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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
import minos.time.RealTime;

/** Sends a membership request to each server in turn, until one accepts it. */
final class MembershipRequestSender {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);

  private final ClusterPlaceholders placeholders;
  private final RequestSender sender;

  /** For each node, the name that its server has in the store. */
  private final Map<String, String> memberNames = new LinkedHashMap<>();

  /**
   * The order in which servers are tried. The last server that accepted comes first, since a server
   * that is down or cut off costs a whole timeout.
   */
  private final List<String> serverOrder;

  private record Accepted(String node, String text) {}

  MembershipRequestSender(
      RoleDescription role, ClusterPlaceholders placeholders, RequestSender sender) {
    this.placeholders = placeholders;
    this.sender = sender;
    this.serverOrder = new ArrayList<>(role.nodes());
    placeholders
        .store()
        .nodesAndSpares(role)
        .forEach(node -> memberNames.put(node, placeholders.memberName(node)));
  }

  /** Adds a spare server to those that receive requests. */
  void addServer(String node) {
    serverOrder.add(node);
  }

  /**
   * Sends a membership change. Moves the affected server to the end of {@link #serverOrder}, since
   * a removed server may have a stale member list.
   *
   * @return the node that accepted the request
   * @throws FaultNotInjected with the distinct errors, if no server accepts
   */
  String sendChange(RequestDescription request, String node) throws FaultNotInjected {
    String member = memberNames.getOrDefault(node, node);
    moveToEnd(node);
    Accepted accepted =
        send(
            request, Map.of(MembershipRequests.MEMBER, member, MembershipRequests.MEMBER_ID, node));
    moveToEnd(node); // Again: if this node accepted the request, send() moved it to the front.
    return accepted.node();
  }

  private void moveToEnd(String node) {
    boolean wasListed = serverOrder.remove(node);
    if (wasListed) {
      serverOrder.add(node);
    }
  }

  /**
   * Lists the voters, and waits if no server answers, as during an election. Waits at most half the
   * failover time, because callers try four or five times: together, these waits must outlast a
   * failover, yet stay within the time limit of a fault.
   */
  SortedSet<String> awaitVoters(RequestDescription request) throws FaultNotInjected {
    Duration halfFailover = placeholders.store().failoverTime().dividedBy(2);
    Duration timeout = Collections.min(List.of(halfFailover, TIMEOUT));
    RealTime stopwatch = new RealTime();
    while (true) {
      try {
        return listVoters(request);
      } catch (FaultNotInjected e) {
        if (stopwatch.nanos() >= timeout.toNanos()) {
          throw e;
        }
        Polling.pause(RETRY_DELAY);
      }
    }
  }

  private SortedSet<String> listVoters(RequestDescription request) throws FaultNotInjected {
    try {
      return mentionedNodes(send(request, /* extraValues= */ Map.of()).text());
    } catch (FaultNotInjected e) {
      throw new FaultNotInjected("no server lists the members: " + e.getMessage(), e);
    }
  }

  /**
   * Polls the member list until it meets a condition, ignoring errors during elections.
   *
   * @return the last answer, even if it fails the condition; empty if none arrived in time
   */
  Optional<SortedSet<String>> awaitVotersMatching(
      RequestDescription request, Predicate<Set<String>> condition) {
    AtomicReference<SortedSet<String>> lastAnswer = new AtomicReference<>();
    boolean unusedIsConditionMet =
        Polling.untilWithLongPauses(
            TIMEOUT,
            () -> {
              try {
                lastAnswer.set(listVoters(request));
                return condition.test(lastAnswer.get());
              } catch (FaultNotInjected e) {
                return false;
              }
            });
    return Optional.ofNullable(lastAnswer.get());
  }

  private Accepted send(RequestDescription request, Map<String, String> extraValues)
      throws FaultNotInjected {
    Set<String> refusals = new LinkedHashSet<>();
    for (String node : List.copyOf(serverOrder)) {
      Map<String, String> values =
          Placeholders.clientValues(
              placeholders.asSeenFromMinos(node), request.request().destination());
      values.putAll(extraValues);
      RequestResult result = sender.sendOnce(request.request(), values, TIMEOUT);
      if (request.isOk(result) && result instanceof RequestResult.Answer answer) {
        serverOrder.remove(node);
        serverOrder.addFirst(node);
        return new Accepted(node, answer.text());
      }
      refusals.add(result.describe());
    }
    throw new FaultNotInjected(String.join("; ", refusals));
  }

  /** The servers whose name or address appears in a string. */
  private SortedSet<String> mentionedNodes(String text) {
    SortedSet<String> mentionedNodes = new TreeSet<>();
    memberNames.forEach((node, name) -> {
      // Matches whole names only: "n1" is not found in "n10".
      String nameRegex =
          "(?<![\\w.])(%s|%s)(?!\\w)".formatted(Pattern.quote(node), Pattern.quote(name));
      if (Pattern.compile(nameRegex).matcher(text).find()) {
        mentionedNodes.add(node);
      }
    });
    return mentionedNodes;
  }
}
