package minos.store.adapter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.host.cluster.ServerLocation;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.MembershipRequests;
import minos.store.description.RoleDescription;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.RequestResult;
import minos.store.request.RequestSender;
import minos.store.request.RequestTemplate;

/**
 * Changes the members of a described store with the requests in its description, one after the
 * other.
 */
final class DescribedStoreMembers implements Members {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final MembershipRequests calls;
  private final List<ServerLocation> servers;

  /** For each node, the name that its server has in the store. */
  private final Map<String, String> names = new LinkedHashMap<>();

  private final RequestSender sender;
  private final Predicate<String> serves;
  private final Starter starter;

  /** The spare nodes that have not been started, in their order. */
  private final List<String> waiting = new ArrayList<>();

  /** The members according to the requests that have succeeded. */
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
    List<String> nodes = cluster.store().withSpares(role);
    this.calls = role.requests().members().orElseThrow();
    this.servers = nodes.stream().map(cluster::fromHere).toList();
    this.sender = sender;
    this.serves = serves;
    this.starter = starter;
    known.addAll(role.nodes());
    waiting.addAll(nodes);
    waiting.removeAll(known);
    nodes.forEach(node -> names.put(node, cluster.member(node)));
  }

  /**
   * The voters that the store lists; if it has no request for that, the voters according to earlier
   * changes.
   */
  @Override
  public synchronized SortedSet<String> voters() throws FaultNotInjected {
    if (calls.areAutomatic()) {
      SortedSet<String> serving = new TreeSet<>();
      servers.stream()
          .filter(server -> serves.test(server.node()))
          .forEach(server -> serving.add(server.node()));
      return serving;
    }
    if (calls.list().isEmpty()) {
      return new TreeSet<>(known);
    }
    String last = "no server was asked";
    for (ServerLocation asked : servers) {
      RequestTemplate request = calls.list().get().request();
      RequestResult result =
          sender.ask(request, Placeholders.ofClient(asked, request.destination()), PATIENCE);
      if (calls.list().get().isOk(result) && result instanceof RequestResult.Answer answer) {
        return named(answer.text());
      }
      last = result.inWords();
    }
    throw new FaultNotInjected("no server lists the members: " + last);
  }

  @Override
  public synchronized List<String> expected(List<String> nodes) {
    return nodes.stream()
        .filter(node -> names.containsKey(node) && !waiting.contains(node))
        .toList();
  }

  @Override
  public synchronized List<String> spares() {
    return List.copyOf(waiting);
  }

  @Override
  public boolean mustJoinBeforeStart() {
    return !calls.areAutomatic();
  }

  /** The servers whose name or address is in a text. */
  private SortedSet<String> named(String text) {
    SortedSet<String> named = new TreeSet<>();
    names.forEach((node, name) -> {
      for (String word : List.of(node, name)) {
        if (Pattern.compile("(?<![\\w.])" + Pattern.quote(word) + "(?![\\w])")
            .matcher(text)
            .find()) {
          named.add(node);
        }
      }
    });
    return named;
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
        case Wish.Add(String node) -> {
          boolean isDone = change(node, true, outcomes);
          if (isDone && waiting.remove(node)) {
            starter.start(node);
          }
          isAnyDone |= isDone;
        }
        case Wish.Remove(List<String> nodes) -> {
          for (String node : nodes) {
            isAnyDone |= change(node, false, outcomes);
          }
        }
        case Wish.Learn learn ->
            throw new FaultNotInjected("Minos cannot add members without a vote to this store");
        case Wish.Transfer transfer ->
            throw new FaultNotInjected("Minos cannot transfer the leadership of this store");
      }
    }
    if (!isAnyDone) {
      throw new FaultNotInjected(String.join("; ", outcomes));
    }
    return outcomes;
  }

  /**
   * Sends the request to one server after the other, to the changed one last, until one accepts it.
   */
  private boolean change(String node, boolean joins, List<String> outcomes) {
    String what = (joins ? "add " : "remove ") + node + ": ";
    if (calls.areAutomatic()) {
      outcomes.add(what + "servers join by themselves");
      return true;
    }
    RequestDescription call = (joins ? calls.add() : calls.remove()).orElseThrow();
    ServerLocation changed = LocalServerShell.server(servers, node);
    List<ServerLocation> asked = new ArrayList<>(servers);
    asked.remove(changed);
    asked.add(changed);
    String last = "";
    for (ServerLocation server : asked) {
      Map<String, String> values = Placeholders.ofClient(server, call.request().destination());
      values.put(MembershipRequests.MEMBER, names.getOrDefault(node, node));
      values.put(MembershipRequests.MEMBER_ID, node);
      RequestResult result = sender.ask(call.request(), values, PATIENCE);
      if (call.isOk(result)) {
        boolean unused = joins ? known.add(node) : known.remove(node);
        outcomes.add(what + "done by " + server.node());
        return true;
      }
      last = result.inWords();
    }
    outcomes.add(what + last);
    return false;
  }
}
