package minos.run.trust;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.Node;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;
import minos.generate.Seed;
import minos.run.RunResult;
import minos.run.Workload;

/**
 * Checks that a cluster recovers after all faults were healed and clients are idle: first with all
 * nodes, then with only a majority of them.
 */
public record ClusterRecoveryCheck(Cluster cluster, Workload workload, Workload.Options options) {
  /** Virtual time in which nodes must settle: several election timeouts and a snapshot. */
  private static final Duration SETTLE_LIMIT = Duration.ofSeconds(10);

  /**
   * The time limit for a response; enough for several messages, and for a request to a node that
   * has left. Shorter than the clients' timeout of a second, which must not count as a response.
   */
  private static final Duration PROMPT = Duration.ofMillis(900);

  private static final int ATTEMPTS = 10;

  /**
   * The first of the process numbers that no client or administrator of the test has. Each attempt
   * has its own, since a process whose operation got no response sends no other.
   */
  private static final int NEWCOMER = 2_000_000;

  /**
   * @param result of the run that has just ended
   * @return what is wrong; empty if nothing is
   */
  public Optional<String> violation(RunResult result) {
    if (!result.recovery().reads().missing().isEmpty()) {
      return Optional.of(
          "no response after healing: "
              + ClientRecoveryCheck.listed(result.recovery().reads().missing()));
    }
    Optional<String> wrong = unrest().or(this::unansweredOperation);
    if (wrong.isPresent()) {
      return wrong;
    }
    try {
      killMinority();
    } catch (FaultNotInjected e) {
      return Optional.of("after healing: " + e.getMessage());
    }
    return unrest().map(why -> "with a minority down: " + why);
  }

  /**
   * Checks only that the nodes settle; a node that stays behind is invisible to clients.
   *
   * @return a sentence; empty if they do, or if a crash or a fault that is left may prevent it
   */
  public Optional<String> unsettled(RunResult result) {
    boolean shouldSettle =
        result.servers().deaths().isEmpty()
            && result.faults().stream().allMatch(fault -> fault.healed() || fault.hitNobody());
    return (shouldSettle ? unrest() : Optional.<String>empty())
        .map(why ->
            "The nodes have not settled %d s after the final reads: %s."
                .formatted(SETTLE_LIMIT.toSeconds(), why));
  }

  private Optional<String> unrest() {
    return cluster.await(SETTLE_LIMIT, () -> cluster.unrest().isEmpty())
        ? Optional.empty()
        : cluster.unrest();
  }

  /** Checks that other operations than the final reads get a response, too. */
  private Optional<String> unansweredOperation() {
    Set<String> reads = new HashSet<>();
    Generator last = workload.finalGenerator(options);
    while (last.next(new Generator.Context(0, NEWCOMER)) instanceof Next.Invoke(var read, var rest)
        && reads.add(read.f())) {
      last = rest;
    }
    Generator work = workload.generator(options);
    long nanos = 0;
    Optional<String> refused = Optional.empty();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int process = NEWCOMER + attempt;
      switch (work.next(new Generator.Context(nanos, process))) {
        case Next.Invoke(Invocation wanted, Generator rest) -> {
          work = rest;
          if (!reads.contains(wanted.f())) {
            if (requestAnswer(wanted, process)) {
              return Optional.empty();
            }
            refused = Optional.of("no response to " + wanted.f() + " after healing");
          }
        }
        case Next.Wait(long until, Generator rest) -> {
          work = rest;
          nanos = until;
        }
        case Next.Done() -> attempt = ATTEMPTS;
      }
    }
    return refused;
  }

  private boolean requestAnswer(Invocation wanted, int process) {
    boolean[] answered = {false};
    try (Client client = cluster.open(process)) {
      client.invoke(wanted.op(0, 0, process), done -> answered[0] = true);
      return cluster.await(PROMPT, () -> answered[0]);
    }
  }

  /**
   * Kills a minority of the voters. Members that were removed and not added again do not count: a
   * request to remove a node may arrive after the one that added it, and then the others must form
   * a majority alone.
   */
  private void killMinority() throws FaultNotInjected {
    List<Node> voters = voters();
    for (Node voter : voters) {
      if (voter.state() != Node.State.RUNNING) {
        return;
      }
    }
    int minority = (voters.size() - 1) / 2;
    for (Node node : new Seed(options.seed()).child("rest").shuffle(voters).subList(0, minority)) {
      node.kill();
    }
  }

  private List<Node> voters() throws FaultNotInjected {
    if (cluster.members().isEmpty()) {
      return cluster.nodes();
    }
    Set<String> names = names(cluster.members().get());
    return cluster.nodes().stream().filter(node -> names.contains(node.name())).toList();
  }

  /** Retries, because the network may lose requests even without faults. */
  private static Set<String> names(Members members) throws FaultNotInjected {
    for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
      try {
        return members.voters();
      } catch (FaultNotInjected e) {
        // Try again; the last attempt counts.
      }
    }
    return members.voters();
  }
}
