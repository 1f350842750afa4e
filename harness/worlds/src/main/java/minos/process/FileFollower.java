package minos.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.function.Consumer;
import minos.text.LineSplitter;

/** Reads the lines that are added to a file. Not thread-safe. */
final class FileFollower {
  /**
   * The most bytes to read at once, so that a program that floods its log does not stall the run.
   */
  private static final int BYTES_MAX = 1 << 18;

  private final Path file;
  private final LineSplitter lines;
  private long position;

  FileFollower(Path file, Consumer<String> listener) {
    this.file = file;
    this.lines = new LineSplitter(listener);
  }

  void readUpTo(long size) throws IOException {
    if (size > position) {
      try (RandomAccessFile input = new RandomAccessFile(file.toFile(), "r")) {
        byte[] bytes = new byte[(int) Math.min(BYTES_MAX, size - position)];
        input.seek(position);
        input.readFully(bytes);
        position += bytes.length;
        lines.add(bytes);
      }
    }
  }
}
