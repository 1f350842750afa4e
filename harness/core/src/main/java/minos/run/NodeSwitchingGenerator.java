package minos.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import minos.cluster.Client;
import minos.generate.Generator;
import minos.generate.Seed;

/**
 * Makes clients switch nodes before some reads, even during a fault, to test consistency across
 * nodes. Follow-up reads of a write go to different nodes. At the end, every object is read at each
 * node.
 *
 * <p>Only reads switch, since a timed-out write would leave the state unknown.
 *
 * @param meanReadsPerNode mean number of reads per node before switching
 * @param nodes the node names
 * @param operations the workload's generator
 */
public record NodeSwitchingGenerator(
    Seed seed, int meanReadsPerNode, List<String> nodes, Generator operations)
    implements Generator {

  @Override
  public Next next(Context context) {
    return switch (operations.next(context)) {
      case Next.Invoke(Invocation invocation, Generator rest) -> {
        boolean switchesNode =
            isSingleNodeRead(invocation) && seed.child("switch").below(meanReadsPerNode) == 0;
        yield new Next.Invoke(
            switchesNode ? routeTo(seed.child("node").pick(nodes), invocation) : invocation,
            new NodeSwitchingGenerator(seed.next(), meanReadsPerNode, nodes, rest));
      }
      case Next.Wait(long until, Generator rest) ->
          new Next.Wait(until, new NodeSwitchingGenerator(seed, meanReadsPerNode, nodes, rest));
      case Next.Done done -> done;
    };
  }

  /** The follow-ups of a successful operation, spread over the nodes. */
  @Override
  public List<Invocation> after(Invocation succeeded) {
    List<Invocation> followUps = operations.after(succeeded);
    int firstNode = seed.child("after").below(nodes.size());
    return IntStream.range(0, followUps.size())
        .mapToObj(i -> routeTo(nodes.get((firstNode + i) % nodes.size()), followUps.get(i)))
        .toList();
  }

  /** The workload's additional final reads, at every node. */
  @Override
  public Generator last() {
    return atEachNode(nodes, operations.last());
  }

  @Override
  public Generator surge(int factor) {
    return new NodeSwitchingGenerator(seed, meanReadsPerNode, nodes, operations.surge(factor));
  }

  /** Repeats each read of a generator at every node. */
  public static Generator atEachNode(List<String> nodes, Generator reads) {
    return new AtEachNode(nodes, /* pendingCopies= */ List.of(), reads);
  }

  /** A copy that the client may send to any node. */
  public static Invocation routeAnywhere(Invocation invocation) {
    if (!invocation.extra().containsKey(Client.CONTINUE_AT)) {
      return invocation;
    }
    Map<String, Object> extra = new HashMap<>(invocation.extra());
    extra.remove(Client.CONTINUE_AT);
    return new Invocation(invocation.f(), invocation.key(), invocation.value(), extra);
  }

  /** Whether an operation changes nothing, and reads at one node, unlike {@code read-all}. */
  private static boolean isSingleNodeRead(Invocation invocation) {
    return !OperationEffect.of(invocation.f(), invocation.value()).mayWrite()
        && !invocation.f().endsWith("-all");
  }

  /** A copy that makes the client switch to this node. */
  public static Invocation routeTo(String node, Invocation invocation) {
    Map<String, Object> extra = new HashMap<>(invocation.extra());
    extra.put(Client.CONTINUE_AT, node);
    return new Invocation(invocation.f(), invocation.key(), invocation.value(), extra);
  }

  /**
   * Repeats each read at every node.
   *
   * @param pendingCopies copies of the latest read that have not started yet
   */
  private record AtEachNode(List<String> nodes, List<Invocation> pendingCopies, Generator reads)
      implements Generator {
    @Override
    public Next next(Context context) {
      if (!pendingCopies.isEmpty()) {
        return new Next.Invoke(
            pendingCopies.getFirst(),
            new AtEachNode(nodes, pendingCopies.subList(1, pendingCopies.size()), reads));
      }
      return switch (reads.next(context)) {
        case Next.Invoke(Invocation invocation, Generator rest) -> {
          List<Invocation> copies = new ArrayList<>();
          boolean hasFixedNode = invocation.extra().containsKey(Client.CONTINUE_AT);
          if (isSingleNodeRead(invocation) && !hasFixedNode) {
            nodes.forEach(node -> copies.add(routeTo(node, invocation)));
          } else {
            copies.add(invocation);
          }
          yield new AtEachNode(nodes, copies, rest).next(context);
        }
        case Next.Wait(long until, Generator rest) ->
            new Next.Wait(until, new AtEachNode(nodes, pendingCopies, rest));
        case Next.Done done -> done;
      };
    }
  }
}
