package minos.fault.inject;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Saboteur;
import minos.cluster.StoredFiles;
import minos.fault.FileCorruption;
import minos.fault.NodeChange;
import minos.generate.Seed;

/**
 * Kills a node, corrupts one of its files, and starts it again. The node may refuse to start; then
 * the file is restored when the fault is healed.
 */
final class FileCorruptor {
  /**
   * The number of bytes at the end of a log in which no bit is flipped, because a store cannot
   * distinguish such damage from a torn last write that it never acknowledged.
   */
  private static final int SECTOR_BYTES = 512;

  /**
   * The time limit for a node to write the file to corrupt; a store writes its first snapshot only
   * after a while.
   */
  private static final Duration FILE_LIMIT = Duration.ofSeconds(10);

  /** How long a server that cannot be asked is given to refuse its files. */
  private static final Duration REFUSAL_LIMIT = Duration.ofSeconds(2);

  private final Cluster cluster;
  private final Map<String, Original> originals = new HashMap<>();

  /** The nodes to heal, also those that turned out to have no file to corrupt. */
  private final Set<String> touched = new HashSet<>();

  FileCorruptor(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * The original bytes of a corrupted file, from this position on.
   *
   * @param left the whole corrupted file
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Original(String file, int position, byte[] bytes, byte[] left) {
    boolean isFlippedBit() {
      return position < left.length;
    }

    /** Whether the file is as it was left; around a flipped bit, that its sector is. */
    boolean isUntouched(StoredFiles files) throws FaultNotInjected {
      if (!isListed(files, file)) {
        return false;
      }
      byte[] now = files.read(file);
      int from = Math.max(0, position - SECTOR_BYTES / 2);
      int to = Math.min(left.length, from + SECTOR_BYTES);
      return isFlippedBit()
          ? to <= now.length && Arrays.equals(now, from, to, left, from, to)
          : Arrays.equals(now, left);
    }

    /** Returns false if the server has changed the file, so that old bytes would be new damage. */
    boolean restore(StoredFiles files) throws FaultNotInjected {
      boolean isUntouched = isUntouched(files);
      if (isUntouched) {
        files.write(file, position, bytes);
      }
      return isUntouched;
    }
  }

  private static boolean isListed(StoredFiles files, String name) throws FaultNotInjected {
    for (StoredFiles.Kind kind : StoredFiles.Kind.values()) {
      if (files.list(kind).contains(name)) {
        return true;
      }
    }
    return false;
  }

  /** A fault script may name any file, so only logs and snapshots are accepted. */
  private static byte[] read(Node node, StoredFiles files, String name) throws FaultNotInjected {
    require(isListed(files, name), node, name + " is none of its logs and snapshots");
    return files.read(name);
  }

  SingleNodeFaultInjector.Injected inject(Node node, NodeChange how) throws FaultNotInjected {
    touched.add(node.name());
    if (node.state() == Node.State.LOST) {
      throw new FaultNotApplicableException(node.name() + " is down for good");
    }
    if (how instanceof NodeChange.Corruption drawn) {
      awaitFile(node, drawn.kind());
    }
    node.mayEnd(true);
    node.kill();
    StoredFiles files = node.files();
    NodeChange exactly =
        how instanceof NodeChange.Corruption(FileCorruption kind, long seed)
            ? exactly(node, files, kind, new Seed(seed))
            : how;
    String seen;
    if (exactly instanceof NodeChange.FlippedBit(String name, long offset, int bit)) {
      seen = flip(node, files, name, Math.clamp(offset, 0, Integer.MAX_VALUE), 1 << bit);
    } else if (exactly instanceof NodeChange.CutFile(String name, long size)) {
      seen = cut(node, files, name, Math.clamp(size, 0, Integer.MAX_VALUE));
    } else {
      throw exactly.refusal();
    }
    boolean answers = runs(node);
    return new SingleNodeFaultInjector.Injected(
        exactly,
        List.of(
            "%s: %s; %s"
                .formatted(
                    node.name(),
                    seen,
                    answers
                        ? "the node is running"
                        : "the node is not running; last output: " + node.lastWords())));
  }

  private void awaitFile(Node node, FileCorruption rot) throws FaultNotApplicableException {
    if (!cluster.await(FILE_LIMIT, () -> has(node, rot.file()))) {
      throw nothing(node, rot);
    }
  }

  private static boolean has(Node node, StoredFiles.Kind kind) {
    try {
      return node.hasFile(kind);
    } catch (FaultNotInjected e) {
      return false; // the node may have removed a file while they were listed
    }
  }

  private static FaultNotApplicableException nothing(Node node, FileCorruption rot) {

    return new FaultNotApplicableException(
        node.name() + " has no " + rot.file().label() + " to corrupt");
  }

  /**
   * Starts the node and returns whether it responds; it may exit at once, or after it has read the
   * file.
   */
  private boolean runs(Node node) throws FaultNotInjected {
    try {
      node.start();
    } catch (FaultNotInjected e) {
      if (NodeReadinessWait.canBeAsked(node) && !NodeReadinessWait.isGone(node)) {
        throw e;
      }
      if (!NodeReadinessWait.isGone(node)) {
        node.kill(); // it refuses by never becoming ready
      }
      return false;
    }
    return NodeReadinessWait.canBeAsked(node)
        ? NodeReadinessWait.awaitResponse(cluster, node)
        : !NodeReadinessWait.isGone(node);
  }

  /** Not part of the injection, so that the next fault can follow before the node has caught up. */
  private boolean refuses(Node node) {
    return NodeReadinessWait.canBeAsked(node)
        ? NodeReadinessWait.isGone(node)
        : cluster.await(REFUSAL_LIMIT, () -> NodeReadinessWait.isGone(node));
  }

  /**
   * Chooses a file, and either a bit to flip in its written part or a size that cuts off up to half
   * of that part.
   */
  private static NodeChange exactly(Node node, StoredFiles files, FileCorruption rot, Seed seed)
      throws FaultNotInjected {
    Map<String, Integer> harmable = harmable(files, rot);
    if (harmable.isEmpty()) {
      node.start();
      throw nothing(node, rot);
    }
    String name = seed.pick(List.copyOf(harmable.keySet()));
    int written = Objects.requireNonNull(harmable.get(name));
    Seed where = seed.child("where");
    return rot.flips()
        ? new NodeChange.FlippedBit(name, where.below(written), seed.child("bit").below(8))
        : new NodeChange.CutFile(name, written - 1 - where.below((written + 1) / 2));
  }

  /** Files that can be corrupted, and how many bytes of each. */
  private static Map<String, Integer> harmable(StoredFiles files, FileCorruption rot)
      throws FaultNotInjected {
    Map<String, Integer> harmable = new LinkedHashMap<>();
    for (String name : files.list(rot.file())) {
      int bytes = written(files.read(name)) - (rot == FileCorruption.FLIP_LOG ? SECTOR_BYTES : 0);
      if (bytes > 0) {
        harmable.put(name, bytes);
      }
    }
    return harmable;
  }

  /** The length of the file without the zeros at its end, which are only preallocated. */
  static int written(byte[] bytes) {
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == 0) {
      end--;
    }
    return end;
  }

  private String cut(Node node, StoredFiles files, String name, int size) throws FaultNotInjected {
    byte[] before = read(node, files, name);
    require(size < before.length, node, name + " is too short to be cut to " + size + " bytes");
    originals.put(
        node.name(),
        new Original(
            name,
            size,
            Arrays.copyOfRange(before, size, before.length),
            Arrays.copyOf(before, size)));
    files.truncate(name, size);
    int after = files.read(name).length;
    require(after == size, node, name + " has " + after + " bytes, not " + size);
    return "%s cut from %d to %d bytes".formatted(name, before.length, after);
  }

  private String flip(Node node, StoredFiles files, String name, int offset, int mask)
      throws FaultNotInjected {
    byte[] before = read(node, files, name);
    require(offset < before.length, node, name + " has no byte at " + offset);
    byte was = before[offset];
    byte wanted = (byte) (was ^ mask);
    byte[] left = before.clone();
    left[offset] = wanted;
    originals.put(node.name(), new Original(name, offset, new byte[] {was}, left));
    files.write(name, offset, new byte[] {wanted});
    byte now = files.read(name)[offset];
    require(now == wanted, node, name + " at " + offset + " is still " + hex(now));
    return "%s at %d: %s became %s".formatted(name, offset, hex(was), hex(now));
  }

  private static void require(boolean holds, Node node, String otherwise) throws FaultNotInjected {
    if (!holds) {
      throw new FaultNotInjected(node.name() + ": " + otherwise);
    }
  }

  private static String hex(byte one) {
    return HexFormat.of().toHexDigits(one);
  }

  /**
   * Restores the original bytes, unless the server has handled the corrupted file itself.
   *
   * @return how the node was healed; empty if its {@link Saboteur} has to tell that
   */
  Optional<String> heal(Node node) throws FaultNotInjected {
    Original original = originals.remove(node.name());
    boolean isGone = original != null && refuses(node);
    boolean isRestored = original != null && isGone && original.restore(node.files());
    if (NodeReadinessWait.canBeAsked(node) || !touched.remove(node.name())) {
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
  private static boolean restoreWhileRunning(Node node, Original original) throws FaultNotInjected {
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
