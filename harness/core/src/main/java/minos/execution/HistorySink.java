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

  HistorySink(RunFolder folder) throws FileAccessException {
    this.folder = folder;
    this.writer = FileAccessException.writeOrThrow(folder.historyFile(), HistoryWriter::new);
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

  /** Throws the first failure, if there was one. */
  void throwIfFailed() throws FileAccessException {
    if (failure != null) {
      throw failure;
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
