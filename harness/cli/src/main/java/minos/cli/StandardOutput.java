package minos.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Standard output that remembers why a write failed; {@link PrintStream} swallows the exception.
 */
final class StandardOutput extends FilterOutputStream {
  private volatile Optional<IOException> failure = Optional.empty();

  StandardOutput(OutputStream target) {
    super(target);
  }

  /** Replaces {@link System#out}. */
  static StandardOutput install() {
    StandardOutput output = new StandardOutput(new FileOutputStream(FileDescriptor.out));
    System.setOut(new PrintStream(output, /* autoFlush= */ true, StandardCharsets.UTF_8));
    return output;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    try {
      out.write(bytes, from, length);
    } catch (IOException e) {
      failure = Optional.of(e);
      throw e;
    }
  }

  /**
   * Returns the command's exit code. If a write has failed, reports that and returns {@link
   * ExitCode#FAILED} instead, but never in place of a violation's code. Ignores a broken pipe, as
   * in {@code minos list | head}.
   */
  int finalExitCode(int code, Console console) {
    Optional<String> errorMessage =
        failure
            .map(e -> String.valueOf(e.getMessage()))
            .filter(message -> !message.contains("Broken pipe"));
    if (errorMessage.isEmpty()) {
      return code;
    }
    console.complain("cannot write to standard output: " + errorMessage.get());
    return code == ExitCode.INVALID ? code : ExitCode.FAILED;
  }
}
