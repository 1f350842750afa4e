package minos.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SortedSet;

/** Forwards all operations to another disk; subclasses override what they change. */
public abstract class ForwardingDisk implements Disk {
  public final Disk delegate;

  public ForwardingDisk(Disk delegate) {
    this.delegate = delegate;
  }

  /**
   * Wraps a file of the underlying disk, so that subclasses can change its operations.
   *
   * @param file the file that was just opened
   */
  protected abstract File wrap(String name, File file) throws IOException;

  @Override
  public File open(String name) throws IOException {
    return wrap(name, delegate.open(name));
  }

  @Override
  public SortedSet<String> names() throws IOException {
    return delegate.names();
  }

  @Override
  public void delete(String name) throws IOException {
    delegate.delete(name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    delegate.rename(from, to);
  }

  @Override
  public void fsyncFolder() throws IOException {
    delegate.fsyncFolder();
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
