package minos.history.write;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import minos.history.Op;

/**
 * Appends ops to a file as they happen. Unless it is created with a buffer, a {@code kill -9} of
 * Minos loses no ops. Not thread-safe.
 */
public final class HistoryWriter implements AutoCloseable {
  private final Path file;
  private final OutputStream out;
  private final JsonLines printer = new JsonLines();
  private boolean writeFailed;

  /** Creates the file if it does not exist; otherwise appends to it. */
  public HistoryWriter(Path file) throws IOException {
    this(file, /* isBuffered= */ false);
  }

  /** Creates a writer that may hold whole lines back until {@link #flush}. */
  public HistoryWriter(Path file, boolean isBuffered) throws IOException {
    this.file = file;
    // Files gives the more exact errors, but its stream copies each line through a channel.
    Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
    OutputStream direct = new FileOutputStream(file.toFile(), /* append= */ true);
    this.out = isBuffered ? new BufferedOutputStream(direct) : direct;
  }

  /**
   * Appends an op as one line.
   *
   * @throws IOException if the write fails. All later appends then fail too, so that only the last
   *     line can be truncated
   */
  public void append(Op op) throws IOException {
    if (writeFailed) {
      throw new IOException(file + ": an earlier line was not written completely");
    }
    writeFailed = true; // stays true if print throws
    printer.print(op, out);
    writeFailed = false;
  }

  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
