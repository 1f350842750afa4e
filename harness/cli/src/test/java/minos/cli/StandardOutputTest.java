package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Standard output that cannot be written")
@DisplayNameGeneration(ReplaceUnderscores.class)
class StandardOutputTest {
  private final StringWriter errors = new StringWriter();

  private int exitCode(String failure, int code) {
    StandardOutput output =
        new StandardOutput(
            new OutputStream() {
              @Override
              public void write(int single) throws IOException {
                throw new IOException(failure);
              }

              @Override
              public void write(byte[] bytes, int from, int length) throws IOException {
                throw new IOException(failure);
              }
            });
    new PrintStream(output, true, StandardCharsets.UTF_8).println("LINEARIZABLE");
    PrintWriter writer = new PrintWriter(errors);
    return output.finalExitCode(code, new Console(writer, writer, false, false, 100));
  }

  @Test
  void is_a_failure_of_minos_unless_there_is_a_violation() {
    assertEquals(ExitCode.FAILED, exitCode("No space left on device", ExitCode.VALID));
    assertEquals(
        "minos: cannot write to standard output: No space left on device",
        errors.toString().strip());
    assertEquals(ExitCode.INVALID, exitCode("No space left on device", ExitCode.INVALID));
  }

  @Test
  void is_none_if_its_reader_has_left() {
    assertEquals(ExitCode.VALID, exitCode("Broken pipe", ExitCode.VALID));
    assertEquals("", errors.toString());
  }
}
