package minos.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The last words of a program")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ProgramOutputTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void are_from_its_output_where_it_wrote_no_errors() throws Exception {
    ProgramOutput outputFiles = new ProgramOutput(folder);
    Files.writeString(outputFiles.file("n1", ProgramOutput.STDERR), "");
    Files.writeString(outputFiles.file("n1", ProgramOutput.STDOUT), "port in use\n");

    assertEquals("port in use", outputFiles.crashReason("n1"));
  }
}
