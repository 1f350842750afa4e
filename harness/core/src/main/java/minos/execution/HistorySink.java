package minos.execution;

import java.io.IOException;
import java.util.function.Consumer;
import minos.history.Op;
import minos.history.write.HistoryWriter;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import org.jspecify.annotations.Nullable;

/** Writes the operations of a run to its history file, and remembers the first failure. */
final class HistorySink implements Consumer<Op>, AutoCloseable {
  private final RunFolder folder;
  private final HistoryWriter writer;
  private @Nullable FileAccessException failure;

  /** Buffers only simulated runs, whose seed restores what a kill of Minos would lose. */
  HistorySink(RunFolder folder, boolean isSimulated) throws FileAccessException {
    this.folder = folder;
    this.writer =
        FileAccessException.writeOrThrow(
            folder.historyFile(), file -> new HistoryWriter(file, isSimulated));
  }

  /**
   * Appends an operation to the file.
   *
   * @throws IllegalStateException if the write fails: a run without a history is useless
   */
  @Override
  public void accept(Op op) {
    try {
      writer.append(op);
    } catch (IOException e) {
      if (failure == null) {
        failure = FileAccessException.writeError(folder.historyFile(), e);
      }
      throw new IllegalStateException(failure.getMessage(), e);
    }
  }

  /** Writes what is buffered, or throws the first failure. */
  void flush() throws FileAccessException {
    if (failure != null) {
      throw failure;
    }
    try {
      writer.flush();
    } catch (IOException e) {
      throw FileAccessException.writeError(folder.historyFile(), e);
    }
  }

  @Override
  public void close() throws FileAccessException {
    try {
      writer.close();
    } catch (IOException e) {
      throw FileAccessException.writeError(folder.historyFile(), e);
    }
  }
}
