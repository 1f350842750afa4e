package minos.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minos.cluster.LogArrivalTimes;
import minos.time.WallClock;

/**
 * Records when the programs wrote their output, by looking at the size of its files: programs write
 * to them directly, so that they never have to wait for Minos.
 */
final class OutputArrivalRecorder implements AutoCloseable {
  private final Map<Path, LogArrivalTimes.Recorder> files = new LinkedHashMap<>();
  private boolean closed;

  OutputArrivalRecorder(ProgramOutput output, List<String> nodes) {
    for (String node : nodes) {
      for (String stream : List.of(ProgramOutput.ERRORS, ProgramOutput.OUTPUT)) {
        Path file = output.file(node, stream);
        try {
          files.put(file, new LogArrivalTimes.Recorder(file));
        } catch (IOException e) {
          // Reports show the lines of this file without times.
        }
      }
    }
  }

  /** Looks at all files. */
  synchronized void look() {
    if (closed) {
      return;
    }
    files
        .entrySet()
        .removeIf(each -> {
          try {
            each.getValue().reached(each.getKey().toFile().length(), WallClock.system().now());
            return false;
          } catch (IOException e) {
            return true; // The disk is full; the run itself reports that.
          }
        });
  }

  /** Looks once more, and writes everything to the disk. */
  synchronized void flush() {
    look();
    for (LogArrivalTimes.Recorder file : files.values()) {
      try {
        file.flush();
      } catch (IOException e) {
        // As above.
      }
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    for (LogArrivalTimes.Recorder file : files.values()) {
      try {
        file.close();
      } catch (IOException e) {
        // The folder is about to be removed.
      }
    }
  }
}
