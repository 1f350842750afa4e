package minos.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SortedSet;

/**
 * A folder of files for a server's persistent state. In every implementation, a crash may lose any
 * part of the writes since the last {@link File#fsync}. It may also undo any create, rename or
 * delete since the last {@link #fsyncFolder}.
 */
public interface Disk {
  /**
   * Opens a file, and creates it if it does not exist; a new file is not durable before {@link
   * #fsyncFolder}.
   */
  File open(String name) throws IOException;

  /** The names of all files, open or not. */
  SortedSet<String> names() throws IOException;

  /** Removes a file that is not open, if it exists. */
  void delete(String name) throws IOException;

  /** Renames a file that is not open; replaces an existing one. */
  void rename(String from, String to) throws IOException;

  /**
   * Fsyncs the directory, making earlier creates, renames and deletes durable in order. {@link
   * File#fsync} does not do that. Do not retry after a failure: the state of the disk is unknown.
   */
  void fsyncFolder() throws IOException;

  /** An open file. One thread at a time may use it. */
  interface File extends AutoCloseable {
    long size() throws IOException;

    /** Reads exactly {@code length} bytes at {@code position}. */
    byte[] read(long position, int length) throws IOException;

    /**
     * Writes the remaining bytes of the buffer at {@code position}; not durable before {@link
     * #fsync}.
     */
    void write(long position, ByteBuffer bytes) throws IOException;

    /** Writes at {@code position}; not durable before {@link #fsync}. */
    default void write(long position, byte[] bytes) throws IOException {
      write(position, ByteBuffer.wrap(bytes));
    }

    /** Truncates the file; not durable before {@link #fsync}. */
    void truncate(long size) throws IOException;

    /**
     * Makes all earlier writes durable (fsync). After a failure, do not try again: the data may be
     * lost.
     */
    void fsync() throws IOException;

    @Override
    void close() throws IOException;
  }
}
