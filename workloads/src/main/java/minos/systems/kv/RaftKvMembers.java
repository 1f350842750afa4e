package minos.systems.kv;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.history.Op;

/** Changes the membership of the reference store, with a separate client for each request. */
public final class RaftKvMembers implements Members {
  /** Membership requests use process numbers from here up, to avoid the workload's numbers. */
  private static final int FIRST_ADMIN_PROCESS = 1_000_000;

  /**
   * Several times the timeout of an ordinary client call, since membership changes run one at a
   * time.
   */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);

  private static final Completion NO_ANSWER = new Completion(Op.Type.INFO, null, Map.of());

  private final Cluster cluster;
  private final UnaryOperator<String> peerAddress;
  private int nextAdminProcess = FIRST_ADMIN_PROCESS;

  /**
   * Creates the membership interface of a cluster.
   *
   * @param peerAddress returns the address of a node, as the other nodes see it
   */
  public RaftKvMembers(Cluster cluster, UnaryOperator<String> peerAddress) {
    this.cluster = cluster;
    this.peerAddress = peerAddress;
  }

  private record AdminRequest(String f, String value) {
    /** Shortens {@code add n4=n4:7000} to {@code add n4}. */
    String withoutAddresses() {
      return f + " " + value.replaceAll("=[^,]*", "");
    }
  }

  @Override
  public SortedSet<String> voters() throws FaultNotInjected {
    Completion answer = sendAll(List.of(new AdminRequest("members", /* value= */ ""))).getFirst();
    if (answer.type() == Op.Type.OK && answer.value() instanceof List<?> names) {
      return names.stream().map(String::valueOf).collect(Collectors.toCollection(TreeSet::new));
    }
    throw new FaultNotInjected("no node returned the members of the cluster: " + errorOf(answer));
  }

  @Override
  public List<String> ask(List<Wish> changes) {
    List<AdminRequest> requests = changes.stream().map(this::toRequest).toList();
    List<Completion> answers = sendAll(requests);
    return IntStream.range(0, requests.size())
        .mapToObj(i -> requests.get(i).withoutAddresses() + ": " + describe(answers.get(i)))
        .toList();
  }

  private AdminRequest toRequest(Wish change) {
    return switch (change) {
      case Wish.Add(String node) -> new AdminRequest("add", withAddresses(List.of(node)));
      case Wish.Learn(List<String> nodes) -> new AdminRequest("add-learner", withAddresses(nodes));
      case Wish.Remove(List<String> nodes) -> new AdminRequest("remove", String.join(",", nodes));
      case Wish.Transfer(String node) -> new AdminRequest("transfer", node);
    };
  }

  private String withAddresses(List<String> nodes) {
    return nodes.stream()
        .map(node -> node + "=" + peerAddress.apply(node))
        .collect(Collectors.joining(","));
  }

  private static String describe(Completion answer) {
    return switch (answer.type()) {
      case OK -> "done, voters " + answer.value();
      case FAIL -> "declined (" + errorOf(answer) + ")";
      case INFO, INVOKE -> "outcome unknown (" + errorOf(answer) + ")";
    };
  }

  private static Object errorOf(Completion answer) {
    return answer.extra().getOrDefault("error", "no answer");
  }

  /**
   * Sends the requests concurrently, and returns their outcomes in order; a request that times out
   * has an unknown outcome.
   */
  private List<Completion> sendAll(List<AdminRequest> requests) {
    List<CompletableFuture<Completion>> answers = new ArrayList<>();
    List<Client> clients = new ArrayList<>();
    for (AdminRequest request : requests) {
      CompletableFuture<Completion> answer = new CompletableFuture<>();
      answers.add(answer);
      clients.add(cluster.open(nextAdminProcess++));
      clients.getLast().invoke(operation(request), answer::complete);
    }
    boolean unusedAllAnswered =
        cluster.await(REQUEST_TIMEOUT, () -> answers.stream().allMatch(CompletableFuture::isDone));
    List<Completion> completions =
        answers.stream().map(answer -> answer.getNow(NO_ANSWER)).toList();
    clients.forEach(Client::close);
    return completions;
  }

  private static Op operation(AdminRequest request) {
    return new Op(
        /* index= */ 0,
        /* time= */ 0,
        /* process= */ 0,
        Op.Type.INVOKE,
        request.f(),
        /* key= */ null,
        request.value(),
        Map.of("object", "cluster"));
  }
}
