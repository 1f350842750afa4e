package minos.run.loop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.cluster.Client;
import minos.generate.Generator;
import minos.generate.Generator.Context;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;
import minos.run.NodeSwitches;
import minos.run.RunPlan;
import minos.time.Time;

/**
 * The first clients of a run, opened before its clock starts: some are programs that take seconds
 * to start, which would otherwise look like operations without an answer.
 */
final class PreparedClients {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private PreparedClients() {}

  static List<Client> open(ClientConnections connections, RunPlan plan, Time time) {
    List<Client> clients = new ArrayList<>();
    for (int process = 0; process < plan.clients().concurrency(); process++) {
      clients.add(connections.open(process, process));
    }
    Optional<Invocation> read = first(plan.operations().finalReads());
    int[] waiting = {0};
    if (read.isPresent()) {
      for (int process = 0; process < clients.size(); process++) {
        waiting[0]++;
        clients.get(process).prepare(read.get().op(0, 0, process), () -> waiting[0]--);
      }
    }
    if (waiting[0] > 0) {
      boolean unused = time.await(LIMIT, () -> waiting[0] == 0);
    }
    return clients;
  }

  /** The first final read, without the pause before it. */
  private static Optional<Invocation> first(Generator reads) {
    return switch (reads.next(new Context(0, 0))) {
      case Next.Invoke(Invocation invocation, Generator rest) ->
          Optional.of(NodeSwitches.anywhere(invocation));
      case Next.Wait(long until, Generator rest) ->
          rest.next(new Context(until, 0)) instanceof Next.Invoke(Invocation read, Generator more)
              ? Optional.of(NodeSwitches.anywhere(read))
              : Optional.empty();
      case Next.Done done -> Optional.empty();
    };
  }
}
