package minos.store.adapter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.CustomFaults;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.log.MinosLog;
import minos.store.description.FaultCommand;
import minos.store.description.StoreDescription;
import minos.store.request.TextTemplate;
import minos.time.Polling;

/**
 * Injects faults with the commands of a store description, and keeps the output of the commands as
 * evidence.
 */
final class FaultCommandInjector implements CustomFaults {
  /**
   * The time limit for the proof of a fault, since many stores confirm a request at once and carry
   * it out later.
   */
  private static final Duration PROOF_LIMIT = Duration.ofSeconds(10);

  private static final MinosLog LOG = MinosLog.of(FaultCommandInjector.class);

  private final StoreDescription store;
  private final ServerShell shell;
  private final Set<Unhealed> unhealed = ConcurrentHashMap.newKeySet();

  private record Unhealed(TextTemplate heal, String node) {}

  FaultCommandInjector(StoreDescription store, ServerShell shell) {
    this.store = store;
    this.shell = shell;
  }

  /** Heals what an aborted run has left, since a command may have changed more than the server. */
  void healRest() {
    for (Unhealed each : List.copyOf(unhealed)) {
      try {
        if (unhealed.remove(each)) {
          LOG.warn("{}", runHeal(each));
        }
      } catch (FaultNotInjected e) {
        LOG.warn("not healed: {}", e.getMessage());
      }
    }
  }

  private String runHeal(Unhealed fault) throws FaultNotInjected {
    String seen = evidence(shell.run(fault.heal, fault.node), fault.node);
    unhealed.remove(fault);
    shell.removePendingHeal(fault.heal, fault.node);
    return seen;
  }

  @Override
  public Evidence inject(String fault, Node node) throws FaultNotInjected {
    FaultCommand described = described(fault, node);
    if (described.heal().isPresent()) {
      shell.addPendingHeal(described.heal().get(), node.name());
      unhealed.add(new Unhealed(described.heal().get(), node.name()));
    }
    if (described.crashes()) {
      node.mayEnd(true);
    }
    List<String> seen =
        new ArrayList<>(
            List.of(evidence(shell.run(described.command(), node.name()), node.name())));
    if (described.proof().isPresent()) {
      seen.add(proven(described.proof().get(), node));
    }
    return new Evidence(seen);
  }

  @Override
  public Evidence heal(String fault, Node node) throws FaultNotInjected {
    FaultCommand described = described(fault, node);
    List<String> seen = new ArrayList<>();
    if (described.crashes()) {
      node.start();
      node.mayEnd(false);
      seen.add(node.name() + ": " + node.state());
    }
    Optional<TextTemplate> heal = described.heal();
    seen.add(
        heal.isPresent()
            ? runHeal(new Unhealed(heal.get(), node.name()))
            : node.name() + ": " + fault + " has ended");
    return new Evidence(seen);
  }

  private FaultCommand described(String fault, Node node) throws FaultNotInjected {
    return Optional.ofNullable(store.roleOf(node.name()).requests().faults().get(fault))
        .orElseThrow(
            () -> new FaultNotInjected("the role of " + node.name() + " does not define " + fault));
  }

  private String proven(TextTemplate proof, Node node) throws FaultNotInjected {
    ServerShell.Finished[] last = {shell.run(proof, node.name())};
    boolean unused =
        Polling.until(
            PROOF_LIMIT,
            () -> {
              if (!last[0].succeeded()) {
                last[0] = shell.run(proof, node.name());
              }
              return last[0].succeeded();
            });
    return "proof: " + evidence(last[0], node.name());
  }

  private static String evidence(ServerShell.Finished command, String node)
      throws FaultNotInjected {
    if (!command.succeeded()) {
      throw new FaultNotInjected(node + ": " + command);
    }
    return node + ": " + command;
  }
}
