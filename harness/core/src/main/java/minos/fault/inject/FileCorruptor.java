package minos.fault.inject;

import static minos.fault.inject.NodeReadinessWait.isGone;
import static minos.fault.inject.NodeReadinessWait.reportsReadiness;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Saboteur;
import minos.cluster.StoredFiles;
import minos.cluster.capability.HasFiles;
import minos.fault.FaultRecord;
import minos.fault.FileCorruption;
import minos.fault.NodeChange;
import minos.fault.inject.SingleNodeFaultInjector.Injected;
import minos.generate.Seed;

/**
 * Kills a node, corrupts one of its files, and starts it again. The node may refuse to start; then
 * the file is restored when the fault is healed.
 */
final class FileCorruptor {
  /** How long to wait for the target file to exist; a store's first snapshot takes a while. */
  private static final Duration FILE_TIMEOUT = Duration.ofSeconds(10);

  /** How long to wait for a server to reject its files, if it does not report its readiness. */
  private static final Duration REJECTION_TIMEOUT = Duration.ofSeconds(2);

  /** The minimum time that a node runs between copying a file and reverting it. */
  private static final Duration COPY_AGE_MIN = Duration.ofMillis(1500);

  private final Cluster cluster;
  private final Map<String, DamagedFile> damageByNode = new HashMap<>();

  /** The nodes to heal, including nodes that had no file to corrupt. */
  private final Set<String> nodesToHeal = new HashSet<>();

  /**
   * The nodes that may have loaded damaged data, and so may exit at any time, even after healing.
   */
  private final Set<String> nodesWithLoadedDamage = ConcurrentHashMap.newKeySet();

  FileCorruptor(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Thread-safe. */
  Set<String> nodesWithDamagedData() {
    return Set.copyOf(nodesWithLoadedDamage);
  }

  Injected inject(Node node, NodeChange change) throws FaultNotInjected {
    nodesToHeal.add(node.name());
    if (node.state() == Node.State.LOST) {
      throw new FaultNotApplicableException(node.name() + " is down for good");
    }
    if (change instanceof NodeChange.Corruption corruption) {
      boolean fileExists =
          cluster.await(FILE_TIMEOUT, () -> hasFile(node, corruption.kind().fileKind()));
      if (!fileExists) {
        throw noFileError(node, corruption.kind());
      }
    }
    node.mayEnd(/* mayExit= */ true);
    node.kill();
    if (change instanceof NodeChange.Corruption corruption && corruption.kind().reverts()) {
      return restartDamaged(node, change, revertFile(node, corruption));
    }
    StoredFiles files = node.require(HasFiles.class).files();
    NodeChange exactChange =
        change instanceof NodeChange.Corruption(FileCorruption kind, long seed)
            ? chooseDamage(node, files, kind, new Seed(seed))
            : change;
    return restartDamaged(node, exactChange, DamagedFile.damage(node, files, exactChange));
  }

  /**
   * Copies a stopped node's files, runs the node until a file changes, and puts the copy back.
   * Models a restored backup, or a disk that drops acknowledged writes.
   */
  private DamagedFile revertFile(Node node, NodeChange.Corruption change) throws FaultNotInjected {
    StoredFiles.Kind kind = change.kind().fileKind();
    Map<String, byte[]> copies = new HashMap<>();
    for (String name : node.require(HasFiles.class).files().list(kind)) {
      copies.put(name, node.require(HasFiles.class).files().read(name));
    }
    for (Duration runTime = COPY_AGE_MIN;
        runTime.compareTo(FILE_TIMEOUT) < 0;
        runTime = runTime.multipliedBy(2)) {
      node.start();
      cluster.await(runTime, () -> false); // sleeps on the cluster's clock
      node.kill();
      StoredFiles files = node.require(HasFiles.class).files();
      for (String name : new Seed(change.seed()).shuffle(files.list(kind))) {
        byte[] olderCopy = copies.get(name);
        if (olderCopy != null && !Arrays.equals(olderCopy, files.read(name))) {
          return DamagedFile.revert(node, files, name, olderCopy);
        }
      }
    }
    node.start();
    throw new FaultNotApplicableException(
        "%s did not modify any existing %s".formatted(node.name(), kind.label()));
  }

  private Injected restartDamaged(Node node, NodeChange exactChange, DamagedFile damaged)
      throws FaultNotInjected {
    damageByNode.put(node.name(), damaged);
    boolean isRunning = tryStart(node);
    String state =
        isRunning
            ? "the node is running"
            : FaultRecord.NOT_RUNNING + "; last output: " + node.lastWords();
    return new Injected(
        exactChange, List.of(node.name() + ": " + damaged.evidence() + "; " + state));
  }

  private static boolean hasFile(Node node, StoredFiles.Kind kind) {
    try {
      return node.require(HasFiles.class).hasFile(kind);
    } catch (FaultNotInjected e) {
      return false; // the node may have removed a file while they were listed
    }
  }

  private static FaultNotApplicableException noFileError(Node node, FileCorruption corruption) {
    return new FaultNotApplicableException(
        node.name() + " has no " + corruption.fileKind().label() + " to corrupt");
  }

  /**
   * Starts the node and returns whether it is up. A server that rejects the damaged file may exit
   * at once, or only when it reads the file.
   */
  private boolean tryStart(Node node) throws FaultNotInjected {
    try {
      node.start();
    } catch (FaultNotInjected e) {
      if (reportsReadiness(node) && !isGone(node)) {
        throw e;
      }
      if (!isGone(node)) {
        node.kill(); // the server rejects the file by never becoming ready
      }
      return false;
    }
    return reportsReadiness(node) ? NodeReadinessWait.awaitResponse(cluster, node) : !isGone(node);
  }

  /**
   * Returns whether the node exits because of the damaged file. Injection does not wait for this,
   * so that the next fault can hit before the node catches up.
   */
  private boolean awaitRejection(Node node) {
    return reportsReadiness(node)
        ? isGone(node)
        : cluster.await(REJECTION_TIMEOUT, () -> isGone(node));
  }

  private static NodeChange chooseDamage(
      Node node, StoredFiles files, FileCorruption corruption, Seed seed) throws FaultNotInjected {
    Optional<NodeChange> damage = DamagedFile.choose(files, corruption, seed);
    if (damage.isEmpty()) {
      node.start();
      throw noFileError(node, corruption);
    }
    return damage.get();
  }

  /**
   * Restores the original bytes, unless the server has handled the corrupted file itself.
   *
   * @return how the node was healed; empty if this class did not target it, or if its server
   *     reports its readiness, as only servers built for tests do. The caller then heals the node
   *     through its {@link Saboteur}, the interface for disk faults
   */
  Optional<String> heal(Node node) throws FaultNotInjected {
    DamagedFile damagedFile = damageByNode.remove(node.name());
    boolean hasRejectedFile = damagedFile != null && awaitRejection(node);
    boolean isRestored =
        damagedFile != null
            && hasRejectedFile
            && damagedFile.restore(node.require(HasFiles.class).files());
    if (reportsReadiness(node)) {
      return Optional.empty();
    }
    boolean neededHealing = nodesToHeal.remove(node.name());
    if (!neededHealing) {
      return Optional.empty();
    }
    if (node.state() == Node.State.LOST) {
      return Optional.of("the node is down for good");
    }
    if (damagedFile == null || isRestored) {
      node.start();
      node.mayEnd(/* mayExit= */ false);
      return Optional.of(
          isRestored ? "the file was restored, and the node started" : "no file was damaged");
    }

    nodesWithLoadedDamage.add(node.name());
    if (!hasRejectedFile) {
      boolean isBitRestored = damagedFile.isFlippedBit() && restoreWhileRunning(node, damagedFile);
      node.mayEnd(/* mayExit= */ false);
      return Optional.of(
          isBitRestored
              ? "the node kept running; the bit was restored"
              : "the node kept running; the file was not restored");
    }
    // The server has exited, but had changed the file, so the file could not be restored.
    boolean staysUp = tryStart(node) && !awaitRejection(node);
    if (staysUp) {
      node.mayEnd(/* mayExit= */ false);
      return Optional.of("the node has changed the file, and started with it");
    }
    String lastOutput = node.lastWords();
    node.killForGood();
    return Optional.of("the node has changed the file, refuses it, and stays down: " + lastOutput);
  }

  /** Pauses the server, so that it cannot write the sector between comparing and restoring. */
  private static boolean restoreWhileRunning(Node node, DamagedFile damagedFile)
      throws FaultNotInjected {
    if (node.state() != Node.State.RUNNING) {
      return damagedFile.restore(node.require(HasFiles.class).files());
    }
    node.pause();
    try {
      return damagedFile.restore(node.require(HasFiles.class).files());
    } finally {
      node.resume();
    }
  }
}
