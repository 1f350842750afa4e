package minos.node.disk;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.disk.Disk;

/** Stores the files in a folder of the file system. */
public final class FolderDisk implements Disk {
  private final Path folder;

  /** Opens the folder, creating it durably if necessary. */
  public FolderDisk(Path folder) throws IOException {
    this.folder = folder.toAbsolutePath().normalize();
    createDurably(this.folder);
  }

  /** Creates a folder and its parents, with an fsync of each parent. */
  private static void createDurably(Path folder) throws IOException {
    Path parent = folder.getParent();
    if (parent != null) {
      if (!Files.isDirectory(parent)) {
        createDurably(parent);
      }
      Files.createDirectories(folder);
      fsyncDirectory(parent);
    }
  }

  @Override
  public File open(String name) throws IOException {
    FileChannel channel =
        FileChannel.open(
            folder.resolve(name),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    try {
      if (channel.tryLock() == null) {
        throw new IOException(name + ": in use by another process");
      }
      return new ChannelFile(channel);
    } catch (IOException | OverlappingFileLockException e) {
      channel.close();
      throw e instanceof IOException io ? io : new IOException(name + ": already in use", e);
    }
  }

  @Override
  public SortedSet<String> names() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> file.getFileName().toString())
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(folder.resolve(from), folder.resolve(to), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void fsyncFolder() throws IOException {
    fsyncDirectory(folder);
  }

  private static void fsyncDirectory(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(/* metaData= */ true);
    }
  }

  private static final class ChannelFile implements File {
    private final FileChannel channel;
    private boolean fsyncFailed;

    ChannelFile(FileChannel channel) {
      this.channel = channel;
    }

    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
      ByteBuffer buffer = ByteBuffer.allocate(length);
      while (buffer.hasRemaining()) {
        if (channel.read(buffer, position + buffer.position()) < 0) {
          throw new EOFException("no " + length + " bytes at offset " + position);
        }
      }
      return buffer.array();
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      long offset = position;
      while (bytes.hasRemaining()) {
        offset += channel.write(bytes, offset);
      }
    }

    @Override
    public void truncate(long size) throws IOException {
      channel.truncate(size);
    }

    @Override
    public void fsync() throws IOException {
      if (fsyncFailed) {
        throw new IOException(
            "an earlier fsync failed, so the state of the disk is unknown; restart the server");
      }
      // Stays set if force() throws: a failed fsync may drop the dirty pages, so no retry is safe.
      fsyncFailed = true;
      channel.force(/* metaData= */ false);
      fsyncFailed = false;
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
