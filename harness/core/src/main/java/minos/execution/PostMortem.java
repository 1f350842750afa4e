package minos.execution;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import minos.cluster.Cluster;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.local.Folders;
import minos.log.MinosLog;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.stack.ThreadDump;
import minos.results.FileAccessException;
import minos.results.RunFolder;

/**
 * Keeps in the folder of a run what its cluster can still tell about a failure: stacks, data and
 * core dumps.
 */
record PostMortem(RunFolder folder, SecretMasker secrets) {
  private static final MinosLog LOG = MinosLog.of(PostMortem.class);
  private static final long KEPT_BYTES_MAX = 256L << 20;

  /** Files are measured without their blocks of zeros, but all of these have to be read. */
  private static final long FILE_BYTES_MAX = 2L << 30;

  private static final int BLOCK = 1 << 16;

  /** Adds the stacks of the servers to a hang. That may end them. */
  Outcome withStacks(Outcome outcome, Cluster cluster) throws FileAccessException {
    boolean isStuck =
        !outcome.foundBy(RunCheck.RECOVERY).isEmpty()
            || !outcome.foundBy(RunCheck.REPLICAS).isEmpty()
            || outcome.isDoubtedBy(RunCheck.REPLICAS);
    if (!isStuck) {
      return outcome;
    }
    SortedMap<String, String> dumps = new TreeMap<>();
    for (Node node : cluster.nodes()) {
      String stacks = secrets.mask(stacks(node));
      if (!stacks.isBlank()) {
        dumps.put(node.name(), stacks);
        folder.write("stacks-" + node.name() + ".txt", stacks);
      }
    }
    return outcome.map(
        RunCheck.RECOVERY,
        hang -> hang.with(ThreadDump.summarize(hang.signature().reason(), dumps)));
  }

  private static String stacks(Node node) {
    try {
      return node.state() == Node.State.RUNNING ? node.dumpStacks() : "";
    } catch (FaultNotInjected e) {
      LOG.warn("no stacks of {}: {}", node.name(), e.getMessage());
      return "";
    }
  }

  /** Copies the smallest files first, and lists those that do not fit. */
  void keepData(Cluster cluster) throws IOException, FileAccessException {
    List<Map.Entry<Path, Path>> copies = new ArrayList<>();
    Map<Path, Long> sizes = new HashMap<>();
    for (Map.Entry<String, Path> each : cluster.remains().entrySet()) {
      for (Path file : Folders.files(each.getValue())) {
        copies.add(
            Map.entry(
                file,
                folder.data().resolve(each.getKey()).resolve(each.getValue().relativize(file))));
        sizes.put(file, file.toFile().length());
      }
    }
    copies.removeIf(copy -> !Files.isRegularFile(copy.getKey(), LinkOption.NOFOLLOW_LINKS));
    copies.sort(Comparator.comparingLong(copy -> sizes.getOrDefault(copy.getKey(), 0L)));
    List<String> leftOut = new ArrayList<>();
    long left = KEPT_BYTES_MAX;
    for (Map.Entry<Path, Path> copy : copies) {
      left =
          left < 0 || copy.getKey().toFile().length() > FILE_BYTES_MAX
              ? -1
              : copy(copy.getKey(), copy.getValue(), left);
      if (left < 0) {
        Files.deleteIfExists(copy.getValue());
        leftOut.add(folder.data().relativize(copy.getValue()).toString());
      }
    }
    if (!leftOut.isEmpty()) {
      Files.write(Files.createDirectories(folder.data()).resolve("too-large.txt"), leftOut);
    }
    secrets.maskLogs(folder.data());
  }

  /**
   * Leaves holes for zeros, and returns what is left of a budget; negative if it did not suffice.
   */
  private static long copy(Path from, Path to, long budget) throws IOException {
    Files.createDirectories(to.getParent());
    long left = budget;
    byte[] block = new byte[BLOCK];
    byte[] zeros = new byte[BLOCK];
    try (InputStream source = Files.newInputStream(from);
        RandomAccessFile target = new RandomAccessFile(to.toFile(), "rw")) {
      for (int read = source.read(block); read > 0 && left >= 0; read = source.read(block)) {
        if (Arrays.equals(block, 0, read, zeros, 0, read)) {
          target.seek(target.getFilePointer() + read);
        } else {
          target.write(block, 0, read);
          left -= read;
        }
      }
      target.setLength(target.getFilePointer());
    } catch (NoSuchFileException e) {
      // The server still runs, and has removed it.
    }
    return left;
  }
}
