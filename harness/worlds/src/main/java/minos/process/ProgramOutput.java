package minos.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import minos.cluster.LogArrivalTimes;
import minos.text.CrashReasonFinder;

/** The standard output and error of programs: a file for each node and stream. */
public record ProgramOutput(Path folder) {
  static final String STDERR = "stderr";
  static final String STDOUT = "stdout";

  /**
   * The maximum size of the output of one program; a program that writes more would fill the disk.
   */
  static final long BYTES_MAX = 256L << 20;

  private static final int LAST_BYTES = 1 << 14;

  /** Go prints the stacks of all goroutines after the reason of a crash. */
  private static final int REPORT_BYTES = 1 << 22;

  Path file(String node, String stream) {
    return folder.resolve(node + "." + stream);
  }

  boolean exceedsSizeLimit(String node) {
    return file(node, STDERR).toFile().length() + file(node, STDOUT).toFile().length() > BYTES_MAX;
  }

  /** Finds out from the end of its output why a program ended; see {@link CrashReasonFinder}. */
  String lastOutput(String node) {
    return CrashReasonFinder.reasonIn(readTail(node, lastStream(node), 0, LAST_BYTES));
  }

  /** The sizes of a node's two files at some time. */
  record Position(long errors, long output) {}

  Position position(String node) {
    return new Position(file(node, STDERR).toFile().length(), file(node, STDOUT).toFile().length());
  }

  /** What a node has printed since a position: its standard output, and then its standard error. */
  String since(String node, Position from) {
    return (Files.exists(file(node, STDOUT))
            ? readTail(node, STDOUT, from.output(), REPORT_BYTES)
            : "")
        + readTail(node, STDERR, from.errors(), REPORT_BYTES);
  }

  Path core(String node) {
    return file(node, "core");
  }

  /** Returns an unused file name for the assertions of one server start. */
  Path newAssertionFile(String node) {
    int number = 1;
    while (Files.exists(file(node, assertions(number)))) {
      number++;
    }
    return file(node, assertions(number));
  }

  private static String assertions(int number) {
    return "assertions-" + number + ".jsonl";
  }

  private String readTail(String node, String stream, long from, int bytesMax) {
    try (RandomAccessFile file = new RandomAccessFile(file(node, stream).toFile(), "r")) {
      long length = file.length();
      byte[] last = new byte[Math.clamp(length - from, 0, bytesMax)];
      file.seek(length - last.length);
      file.readFully(last);
      return new String(last, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Standard error, or standard output if the program wrote only there. */
  private String lastStream(String node) {
    boolean isStderrEmpty = file(node, STDERR).toFile().length() == 0;
    return isStderrEmpty && file(node, STDOUT).toFile().length() > 0 ? STDOUT : STDERR;
  }

  /** The path to which {@link #copyTo} copies the file with a program's last output. */
  Path pathOfCopy(Path target, String node) {
    return target.resolve(node).resolve(lastStream(node));
  }

  /** Copies the output of one node's programs to {@code target/<node>/<stream>}. */
  void copyTo(Path target, String node) throws IOException {
    List<String> streams = new ArrayList<>(List.of(STDERR, STDOUT));
    for (int number = 1; Files.exists(file(node, assertions(number))); number++) {
      streams.add(assertions(number));
    }
    for (String stream : streams) {
      if (Files.exists(file(node, stream))) {
        Path nodeFolder = Files.createDirectories(target.resolve(node));
        // A start that failed may have left its output there.
        Files.copy(
            file(node, stream), nodeFolder.resolve(stream), StandardCopyOption.REPLACE_EXISTING);
        Path times = LogArrivalTimes.file(file(node, stream));
        if (times.toFile().length() > 0) {
          Files.copy(
              times,
              LogArrivalTimes.file(nodeFolder.resolve(stream)),
              StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }
}
