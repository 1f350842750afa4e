package minos.run.trust;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Members;
import minos.cluster.Node;
import minos.cluster.Sighting;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;
import minos.generate.Seed;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.ErrorReport;
import minos.outcome.stack.Signature;
import minos.run.RunResult;
import minos.run.Workload;

/**
 * Checks that a cluster recovers after all faults were healed and clients are idle: first with all
 * nodes, then with only a majority of them. Nodes have <em>settled</em> when they have a leader,
 * the same data, and no pending requests.
 */
public record ClusterRecoveryCheck(Cluster cluster, Workload workload, Workload.Options options) {
  /** Virtual time in which nodes must settle: several election timeouts and a snapshot. */
  private static final Duration SETTLE_LIMIT = Duration.ofSeconds(10);

  /**
   * Long enough for several message delays, even with a request to a removed node. Must be below
   * the clients' own timeout of 1 s, since a client that times out completes its operation, which
   * would look like a response.
   */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(900);

  private static final int ATTEMPTS = 10;

  /**
   * The first process number unused by clients and administrators. Each attempt takes a new number,
   * since a timed-out process cannot be reused.
   */
  private static final int FIRST_UNUSED_PROCESS = 2_000_000;

  /**
   * Checks recovery with all nodes, then kills a minority and checks again.
   *
   * @param result the result of the run that has just ended
   * @return the violation; empty if there is none
   */
  public Optional<String> checkLiveness(RunResult result) {
    if (!result.recovery().reads().missing().isEmpty()) {
      return Optional.of(
          "no response after healing: "
              + ClientRecoveryCheck.describeReads(result.recovery().reads().missing()));
    }
    Optional<String> failure = awaitSettling().or(this::checkOtherOperations);
    if (failure.isPresent()) {
      return failure;
    }
    try {
      killMinority();
    } catch (FaultNotInjected e) {
      return Optional.of("after healing: " + e.getMessage());
    }
    return awaitSettling().map(why -> "with a minority down: " + why);
  }

  /**
   * Checks only that the nodes settle. This finds a lagging node, which clients cannot see.
   *
   * @return the failure as a sentence; empty if the nodes settle, or if a crash or an unhealed
   *     fault may prevent settling
   */
  public Optional<String> checkSettling(RunResult result) {
    boolean shouldSettle =
        result.servers().exitMessages().isEmpty()
            && result.faults().stream().allMatch(fault -> fault.healed() || fault.hitNoNode());
    if (!shouldSettle) {
      return Optional.empty();
    }
    return awaitSettling()
        .map(why ->
            "The nodes have not settled %d s after the final reads: %s."
                .formatted(SETTLE_LIMIT.toSeconds(), why));
  }

  /** Waits for the nodes to settle; returns why they did not, or empty if they did. */
  private Optional<String> awaitSettling() {
    boolean hasSettled = cluster.await(SETTLE_LIMIT, () -> cluster.unrest().isEmpty());
    return hasSettled ? Optional.empty() : cluster.unrest();
  }

  /**
   * Checks that the store answers not only the final reads, but also some other type of operation,
   * such as a write. Returns the failure, if any.
   */
  private Optional<String> checkOtherOperations() {
    Set<String> readNames = finalReadNames();
    Generator load = workload.generator(options);
    long generatorNanos = 0;
    Optional<String> failure = Optional.empty();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int process = FIRST_UNUSED_PROCESS + attempt;
      switch (load.next(new Generator.Context(generatorNanos, process))) {
        case Next.Invoke(Invocation invocation, Generator rest) -> {
          load = rest;
          if (!readNames.contains(invocation.f())) {
            if (sendAndAwait(invocation, process)) {
              return Optional.empty();
            }
            failure = Optional.of("no response to " + invocation.f() + " after healing");
          }
        }
        case Next.Wait(long until, Generator rest) -> {
          load = rest;
          generatorNanos = until;
        }
        case Next.Done() -> {
          return failure;
        }
      }
    }
    return failure;
  }

  /** The {@code f} of each final read, up to the first repetition or pause. */
  private Set<String> finalReadNames() {
    Set<String> names = new HashSet<>();
    Generator finalReads = workload.finalGenerator(options);
    var context = new Generator.Context(/* nanos= */ 0, FIRST_UNUSED_PROCESS);
    while (finalReads.next(context) instanceof Next.Invoke(var read, var rest)
        && !names.contains(read.f())) {
      names.add(read.f());
      finalReads = rest;
    }
    return names;
  }

  private boolean sendAndAwait(Invocation invocation, int process) {
    boolean[] answered = {false};
    try (Client client = cluster.open(process)) {
      client.invoke(
          invocation.op(/* index= */ 0, /* nanos= */ 0, process), done -> answered[0] = true);
      return cluster.await(RESPONSE_TIMEOUT, () -> answered[0]);
    }
  }

  /**
   * Kills a minority of the current voters, if all of them are running. Some nodes may not be
   * voters, since a delayed removal can arrive after a node was re-added.
   */
  private void killMinority() throws FaultNotInjected {
    List<Node> voters = voters();
    for (Node voter : voters) {
      if (voter.state() != Node.State.RUNNING) {
        return;
      }
    }
    int minoritySize = (voters.size() - 1) / 2;
    for (Node node :
        new Seed(options.seed()).child("rest").shuffle(voters).subList(0, minoritySize)) {
      node.kill();
    }
  }

  private List<Node> voters() throws FaultNotInjected {
    if (cluster.members().isEmpty()) {
      return cluster.nodes();
    }
    Set<String> names = fetchVoterNames(cluster.members().get());
    return cluster.nodes().stream().filter(node -> names.contains(node.name())).toList();
  }

  /** Retries, because the network may lose requests even without faults. */
  private static Set<String> fetchVoterNames(Members members) throws FaultNotInjected {
    for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
      try {
        return members.voters();
      } catch (FaultNotInjected e) {
        // Retry; only the last attempt throws.
      }
    }
    return members.voters();
  }

  /**
   * Returns at most one finding about invariants, and one about liveness.
   *
   * @param invariant the first invariant that the nodes violated
   * @param settlingFailure a sentence on why the nodes did not settle after healing
   * @param livenessFailure the result of {@link #checkLiveness}
   */
  public static List<Finding> findings(
      Optional<Sighting> invariant,
      Optional<String> settlingFailure,
      Optional<String> livenessFailure) {
    return Stream.of(
            invariant
                .map(ClusterRecoveryCheck::violation)
                .or(() -> settlingFailure.map(why -> violation(RunCheck.INVARIANTS, why))),
            livenessFailure.map(
                why -> violation(RunCheck.LIVENESS, "The nodes did not recover: " + why + ".")))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Finding violation(Sighting invariant) {
    return violation(RunCheck.INVARIANTS, invariant.sentence())
        .with(
            new ErrorReport(
                Signature.of(invariant.property(), /* frames= */ List.of()), /* text= */ ""));
  }

  private static Finding violation(RunCheck check, String sentence) {
    return Finding.of(check, /* isViolation= */ true, List.of(sentence));
  }
}
