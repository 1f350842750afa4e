package minos.fault.inject;

import static minos.fault.inject.NodeReadinessWait.canBeAsked;
import static minos.fault.inject.NodeReadinessWait.isGone;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Saboteur;
import minos.cluster.StoredFiles;
import minos.fault.FileCorruption;
import minos.fault.NodeChange;
import minos.fault.inject.SingleNodeFaultInjector.Injected;
import minos.generate.Seed;

/**
 * Kills a node, corrupts one of its files, and starts it again. The node may refuse to start; then
 * the file is restored when the fault is healed.
 */
final class FileCorruptor {
  /**
   * The time limit for a node to write the file to corrupt; a store writes its first snapshot only
   * after a while.
   */
  private static final Duration FILE_LIMIT = Duration.ofSeconds(10);

  /** How long a server that cannot be asked is given to refuse its files. */
  private static final Duration REFUSAL_LIMIT = Duration.ofSeconds(2);

  /** The least time for which a node runs between the copy of a file and its return. */
  private static final Duration AGE = Duration.ofMillis(1500);

  private final Cluster cluster;
  private final Map<String, DamagedFile> originals = new HashMap<>();

  /** The nodes to heal, also those that turned out to have no file to corrupt. */
  private final Set<String> touched = new HashSet<>();

  private final Set<String> withDamagedData = new HashSet<>();

  FileCorruptor(Cluster cluster) {
    this.cluster = cluster;
  }

  boolean hasDamagedData(String node) {
    return withDamagedData.contains(node);
  }

  Injected inject(Node node, NodeChange how) throws FaultNotInjected {
    touched.add(node.name());
    if (node.state() == Node.State.LOST) {
      throw new FaultNotApplicableException(node.name() + " is down for good");
    }
    if (how instanceof NodeChange.Corruption drawn
        && !cluster.await(FILE_LIMIT, () -> has(node, drawn.kind().file()))) {
      throw nothing(node, drawn.kind());
    }
    node.mayEnd(true);
    node.kill();
    if (how instanceof NodeChange.Corruption drawn && drawn.kind().reverts()) {
      return restarted(node, how, reverted(node, drawn));
    }
    StoredFiles files = node.files();
    NodeChange exactly =
        how instanceof NodeChange.Corruption(FileCorruption kind, long seed)
            ? exactly(node, files, kind, new Seed(seed))
            : how;
    return restarted(node, exactly, DamagedFile.of(node, files, exactly));
  }

  /**
   * Copies the files of a node that is down, lets it run until one of them has changed, and puts
   * the copy back: as from a backup, or on a disk that has acknowledged writes and dropped them.
   */
  private DamagedFile reverted(Node node, NodeChange.Corruption how) throws FaultNotInjected {
    StoredFiles.Kind kind = how.kind().file();
    Map<String, byte[]> copies = new HashMap<>();
    for (String name : node.files().list(kind)) {
      copies.put(name, node.files().read(name));
    }
    for (Duration time = AGE; time.compareTo(FILE_LIMIT) < 0; time = time.multipliedBy(2)) {
      node.start();
      cluster.await(time, () -> false);
      node.kill();
      StoredFiles files = node.files();
      for (String name : new Seed(how.seed()).shuffle(files.list(kind))) {
        byte[] older = copies.get(name);
        if (older != null && !Arrays.equals(older, files.read(name))) {
          return DamagedFile.replaced(node, files, name, older);
        }
      }
    }
    node.start();
    throw new FaultNotApplicableException(
        "%s has not changed a %s that it had".formatted(node.name(), kind.label()));
  }

  private Injected restarted(Node node, NodeChange exactly, DamagedFile damaged)
      throws FaultNotInjected {
    originals.put(node.name(), damaged);
    boolean answers = runs(node);
    String state =
        answers
            ? "the node is running"
            : "the node is not running; last output: " + node.lastWords();
    return new Injected(exactly, List.of(node.name() + ": " + damaged.evidence() + "; " + state));
  }

  private static boolean has(Node node, StoredFiles.Kind kind) {
    try {
      return node.hasFile(kind);
    } catch (FaultNotInjected e) {
      return false; // the node may have removed a file while they were listed
    }
  }

  private static FaultNotApplicableException nothing(Node node, FileCorruption corruption) {
    return new FaultNotApplicableException(
        node.name() + " has no " + corruption.file().label() + " to corrupt");
  }

  /**
   * Starts the node and returns whether it responds; it may exit at once, or after it has read the
   * file.
   */
  private boolean runs(Node node) throws FaultNotInjected {
    try {
      node.start();
    } catch (FaultNotInjected e) {
      if (canBeAsked(node) && !isGone(node)) {
        throw e;
      }
      if (!isGone(node)) {
        node.kill(); // it refuses by never becoming ready
      }
      return false;
    }
    return canBeAsked(node) ? NodeReadinessWait.awaitResponse(cluster, node) : !isGone(node);
  }

  /** Not part of the injection, so that the next fault can follow before the node has caught up. */
  private boolean refuses(Node node) {
    return canBeAsked(node) ? isGone(node) : cluster.await(REFUSAL_LIMIT, () -> isGone(node));
  }

  private static NodeChange exactly(
      Node node, StoredFiles files, FileCorruption corruption, Seed seed) throws FaultNotInjected {
    Optional<NodeChange> damage = DamagedFile.choose(files, corruption, seed);
    if (damage.isEmpty()) {
      node.start();
      throw nothing(node, corruption);
    }
    return damage.get();
  }

  /**
   * Restores the original bytes, unless the server has handled the corrupted file itself.
   *
   * @return how the node was healed; empty if its {@link Saboteur} has to tell that
   */
  Optional<String> heal(Node node) throws FaultNotInjected {
    DamagedFile original = originals.remove(node.name());
    boolean isGone = original != null && refuses(node);
    boolean isRestored = original != null && isGone && original.restore(node.files());
    if (canBeAsked(node) || !touched.remove(node.name())) {
      return Optional.empty();
    }
    if (node.state() == Node.State.LOST) {
      return Optional.of("the node is down for good");
    }
    if (original == null || isRestored) {
      node.start();
      node.mayEnd(false);
      return Optional.of(
          isRestored ? "the file was restored, and the node started" : "no file was damaged");
    }
    // A server that has taken in damaged data is right to stop whenever it notices that.
    withDamagedData.add(node.name());
    if (!isGone) {
      return Optional.of(
          original.isFlippedBit() && restoreWhileRunning(node, original)
              ? "the node kept running; the bit was restored"
              : "the node kept running with what it has made of the file");
    }
    if (runs(node) && !refuses(node)) {
      return Optional.of("the node has changed the file, and started with it");
    }
    String lastWords = node.lastWords();
    node.killForGood();
    return Optional.of("the node has changed the file, refuses it, and stays down: " + lastWords);
  }

  /** Pauses the server, so that it cannot write the sector between comparing and restoring. */
  private static boolean restoreWhileRunning(Node node, DamagedFile original)
      throws FaultNotInjected {
    if (node.state() != Node.State.RUNNING) {
      return original.restore(node.files());
    }
    node.pause();
    try {
      return original.restore(node.files());
    } finally {
      node.resume();
    }
  }
}
