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
import minos.store.adapter.ServerShell.FinishedCommand;
import minos.store.description.FaultCommand;
import minos.store.description.StoreDescription;
import minos.store.request.TextTemplate;
import minos.time.Polling;

/**
 * Injects faults with the commands of a store description, and keeps the output of the commands as
 * evidence.
 */
final class FaultCommandInjector implements CustomFaults {
  /** How long to poll a fault's proof command, since many stores act on requests asynchronously. */
  private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(10);

  /**
   * How long to wait for the server's exit. A command may return before the exit that it causes, as
   * {@code consul leave} does.
   */
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(1);

  private static final MinosLog LOG = MinosLog.of(FaultCommandInjector.class);

  private final StoreDescription store;
  private final ServerShell shell;
  private final Set<PendingHeal> pendingHeals = ConcurrentHashMap.newKeySet();

  private record PendingHeal(TextTemplate heal, String node) {}

  FaultCommandInjector(StoreDescription store, ServerShell shell) {
    this.store = store;
    this.shell = shell;
  }

  /**
   * Heals the faults that are still active if this run aborts, since their effects may outlive the
   * server.
   */
  void healRemaining() {
    for (PendingHeal pending : List.copyOf(pendingHeals)) {
      try {
        boolean wasStillPending = pendingHeals.remove(pending);
        if (wasStillPending) {
          String observations = runHeal(pending);
          LOG.warn("{}", observations);
        }
      } catch (FaultNotInjected e) {
        LOG.warn("not healed: {}", e.getMessage());
      }
    }
  }

  private String runHeal(PendingHeal fault) throws FaultNotInjected {
    String observations = requireSuccess(shell.run(fault.heal, fault.node), fault.node);
    pendingHeals.remove(fault);
    shell.removePendingHeal(fault.heal, fault.node);
    return observations;
  }

  @Override
  public Evidence inject(String fault, Node node) throws FaultNotInjected {
    FaultCommand faultCommand = faultCommand(fault, node);
    if (faultCommand.heal().isPresent()) {
      shell.addPendingHeal(faultCommand.heal().get(), node.name());
      pendingHeals.add(new PendingHeal(faultCommand.heal().get(), node.name()));
    }
    if (faultCommand.mayCrashServer()) {
      node.mayEnd(/* mayExit= */ true);
    }
    List<String> observations = new ArrayList<>();
    observations.add(requireSuccess(shell.run(faultCommand.command(), node.name()), node.name()));
    if (faultCommand.proof().isPresent()) {
      observations.add(awaitProof(faultCommand.proof().get(), node));
    }
    return new Evidence(observations);
  }

  @Override
  public Evidence heal(String fault, Node node) throws FaultNotInjected {
    FaultCommand faultCommand = faultCommand(fault, node);
    List<String> observations = new ArrayList<>();
    if (faultCommand.mayCrashServer()) {
      boolean unused = Polling.until(EXIT_TIMEOUT, () -> node.state().isGone());
      node.start(); // does nothing if the server is still running
      node.mayEnd(/* mayExit= */ false);
      observations.add(node.name() + ": " + node.state());
    }
    Optional<TextTemplate> heal = faultCommand.heal();
    observations.add(
        heal.isPresent()
            ? runHeal(new PendingHeal(heal.get(), node.name()))
            : node.name() + ": " + fault + " has ended");
    return new Evidence(observations);
  }

  private FaultCommand faultCommand(String fault, Node node) throws FaultNotInjected {
    return Optional.ofNullable(store.roleOf(node.name()).requests().faults().get(fault))
        .orElseThrow(
            () -> new FaultNotInjected("the role of " + node.name() + " does not define " + fault));
  }

  private String awaitProof(TextTemplate proof, Node node) throws FaultNotInjected {
    FinishedCommand lastAttempt =
        Polling.lastResult(
            PROOF_TIMEOUT, () -> shell.run(proof, node.name()), FinishedCommand::succeeded);
    return "proof: " + requireSuccess(lastAttempt, node.name());
  }

  /** Returns the command and its output as a line of evidence, or throws if it failed. */
  private static String requireSuccess(FinishedCommand command, String node)
      throws FaultNotInjected {
    if (!command.succeeded()) {
      throw new FaultNotInjected(node + ": " + command);
    }
    return node + ": " + command;
  }
}
