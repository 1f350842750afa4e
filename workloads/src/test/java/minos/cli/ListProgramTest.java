package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("minos list --program")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ListProgramTest {
  private final StringWriter out = new StringWriter();

  @Test
  void shows_the_workloads_whose_operations_the_store_has(@TempDir Path folder) throws Exception {
    Path store =
        Files.writeString(
            folder.resolve("store.yaml"),
            "command: ./store\nclient: ./client\noperations: [enqueue, dequeue, txn]\n");

    int code = list("--program", store.toString());

    assertEquals(ExitCode.VALID, code, out::toString);
    assertTrue(out.toString().contains("\n  queue "), out::toString);
    assertTrue(out.toString().contains("\n  txn-list-append "), out::toString);
    assertFalse(out.toString().contains("\n  register "), out::toString);
  }

  private int list(String... arguments) {
    PrintWriter writer = new PrintWriter(out, true);
    String[] all = new String[arguments.length + 1];
    all[0] = "list";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    return Main.fullCommandLine(
            new Console(writer, writer, false, false, 120), InstalledExtensions.fromClassPath())
        .execute(all);
  }
}
