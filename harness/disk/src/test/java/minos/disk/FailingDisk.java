package minos.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * A disk that fails on command. A failing write may have written half of its data. One thread may
 * set faults while another uses the disk.
 */
public final class FailingDisk extends ForwardingDisk {
  /** The operations that can fail. */
  public enum Operation {
    READ,
    WRITE,
    FSYNC,
    /** Creating, renaming, removing files, or making that durable. */
    NAME
  }

  private record Plan(int goodBefore, int failures, String reason) {}

  private final Map<Operation, Plan> plans = new EnumMap<>(Operation.class);

  /** Sizes of the files opened here, for the quota. */
  private final Map<String, Long> sizes = new TreeMap<>();

  private long quota = Long.MAX_VALUE;
  private int failed;

  public FailingDisk(Disk below) {
    super(below);
  }

  /**
   * Makes operations of this kind fail.
   *
   * @param goodBefore how many more succeed first
   * @param failures how many fail then
   */
  public synchronized void fail(Operation operation, int goodBefore, int failures, String reason) {
    plans.put(operation, new Plan(goodBefore, failures, reason));
  }

  /** The number of operations that have failed. */
  public synchronized int failures() {
    return failed;
  }

  /** Limits the total size of the files; writes beyond it fail. */
  public synchronized void limitTo(long bytes) {
    quota = bytes;
  }

  /** Flips bits in a file. */
  public void flip(String name, long position, int mask) throws IOException {
    try (File file = delegate.open(name)) {
      byte[] one = file.read(position, 1);
      one[0] = (byte) (one[0] ^ mask);
      file.write(position, one);
    }
  }

  private synchronized void check(Operation operation) throws IOException {
    Plan plan = plans.get(operation);
    if (plan == null) {
      return;
    }
    if (plan.goodBefore > 0) {
      plans.put(operation, new Plan(plan.goodBefore - 1, plan.failures, plan.reason));
    } else if (plan.failures > 0) {
      failed++;
      plans.put(operation, new Plan(0, plan.failures - 1, plan.reason));
      throw new IOException(plan.reason);
    }
  }

  private synchronized void grow(String name, long end) throws IOException {
    long size = Math.max(sizes.getOrDefault(name, 0L), end);
    long others = 0;
    for (Map.Entry<String, Long> each : sizes.entrySet()) {
      others += each.getKey().equals(name) ? 0 : each.getValue();
    }
    if (size > sizes.getOrDefault(name, 0L) && others + size > quota) {
      failed++;
      throw new IOException("No space left on device");
    }
    sizes.put(name, size);
  }

  private synchronized void truncated(String name, long size) {
    sizes.merge(name, size, Math::min);
  }

  @Override
  public synchronized File open(String name) throws IOException {
    check(Operation.NAME);
    return super.open(name);
  }

  @Override
  protected synchronized File wrap(String name, File file) throws IOException {
    sizes.put(name, file.size());
    return new FaultyFile(name, file);
  }

  @Override
  public synchronized void delete(String name) throws IOException {
    check(Operation.NAME);
    super.delete(name);
    sizes.remove(name);
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    check(Operation.NAME);
    super.rename(from, to);
    sizes.put(to, sizes.getOrDefault(from, 0L));
    sizes.remove(from);
  }

  @Override
  public void fsyncFolder() throws IOException {
    check(Operation.NAME);
    super.fsyncFolder();
  }

  private final class FaultyFile extends ForwardingFile {
    private final String name;

    FaultyFile(String name, File file) {
      super(file);
      this.name = name;
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
      check(Operation.READ);
      return super.read(position, length);
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      grow(name, position + bytes.remaining());
      try {
        check(Operation.WRITE);
      } catch (IOException e) {
        super.write(position, bytes.slice().limit(bytes.remaining() / 2));
        throw e;
      }
      super.write(position, bytes);
    }

    @Override
    public void truncate(long size) throws IOException {
      check(Operation.WRITE);
      super.truncate(size);
      truncated(name, size);
    }

    @Override
    public void fsync() throws IOException {
      check(Operation.FSYNC);
      super.fsync();
    }
  }
}
