package minos.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SortedSet;

/** Forwards all operations to another disk; subclasses override what they change. */
public abstract class ForwardingDisk implements Disk {
  public final Disk below;

  public ForwardingDisk(Disk below) {
    this.below = below;
  }

  /**
   * Wraps a file of the other disk, so that subclasses can change its operations.
   *
   * @param file just opened
   */
  protected abstract File filtered(String name, File file) throws IOException;

  @Override
  public File open(String name) throws IOException {
    return filtered(name, below.open(name));
  }

  @Override
  public SortedSet<String> names() throws IOException {
    return below.names();
  }

  @Override
  public void delete(String name) throws IOException {
    below.delete(name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    below.rename(from, to);
  }

  @Override
  public void fsyncFolder() throws IOException {
    below.fsyncFolder();
  }

  /** Forwards all operations to another file. */
  public abstract static class ForwardingFile implements File {
    private final File file;

    public ForwardingFile(File file) {
      this.file = file;
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
      return file.read(position, length);
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      file.write(position, bytes);
    }

    @Override
    public void truncate(long size) throws IOException {
      file.truncate(size);
    }

    @Override
    public void fsync() throws IOException {
      file.fsync();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
