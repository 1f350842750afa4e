package minos.fault.inject;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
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

  private final Cluster cluster;
  private final Map<String, Original> originals = new HashMap<>();

  FileCorruptor(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * The original bytes of a corrupted file, from this position on.
   *
   * @param left the whole corrupted file
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Original(String file, long position, byte[] bytes, byte[] left) {
    /** Whether the corrupted file is still there, unchanged. */
    boolean isUntouched(StoredFiles files) throws FaultNotInjected {
      for (StoredFiles.Kind kind : StoredFiles.Kind.values()) {
        if (files.list(kind).contains(file)) {
          return Arrays.equals(files.read(file), left);
        }
      }
      return false;
    }
  }

  SingleNodeFaultInjector.Injected inject(Node node, NodeChange how) throws FaultNotInjected {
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
    String file = rot.file().name().toLowerCase(Locale.ROOT);
    return new FaultNotApplicableException(node.name() + " has no " + file + " to corrupt");
  }

  /**
   * Starts the node and returns whether it responds; it may exit at once, or after it has read the
   * file.
   */
  private boolean runs(Node node) throws FaultNotInjected {
    try {
      node.start();
    } catch (FaultNotInjected e) {
      if (NodeReadinessWait.isGone(node)) {
        return false;
      }
      throw e;
    }
    return NodeReadinessWait.awaitResponse(cluster, node);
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
    byte[] before = files.read(name);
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
    byte[] before = files.read(name);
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
   * Restores the original bytes, unless the node was restarted and has already handled the
   * corrupted file.
   */
  void restoreWhereItStaysDown(Node node) throws FaultNotInjected {
    Original original = originals.remove(node.name());
    if (original != null && NodeReadinessWait.isGone(node) && original.isUntouched(node.files())) {
      node.files().write(original.file(), original.position(), original.bytes());
    }
  }
}
