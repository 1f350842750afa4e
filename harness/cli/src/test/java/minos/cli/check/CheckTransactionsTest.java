package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import minos.cli.TestCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("minos check --consistency, of transactions")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CheckTransactionsTest {
  private static final String SERIALIZABLE = "--consistency=serializable";

  @TempDir private Path folder = Path.of(".");

  @Test
  void takes_what_registers_hold_at_first() throws IOException {
    String zero = history("[\"r\",\"x\",0]", "[\"w\",\"x\",1]");
    String both = history("[\"r\",\"x\",0],[\"r\",\"y\",7]", "[\"w\",\"x\",1]");

    assertEquals(1, check(SERIALIZABLE, zero).code());
    assertEquals(0, check(SERIALIZABLE, "--initial=0", zero).code());
    assertEquals(0, check(SERIALIZABLE, "--initial=x=0,y=7", both).code());
    assertEquals(1, check(SERIALIZABLE, "--initial=0", both).code());
  }

  @Test
  void takes_what_a_read_of_nil_says() throws IOException {
    String stale = history("[\"w\",\"x\",1]", "[\"r\",\"x\",null]");

    assertEquals(1, check("--consistency=strict-serializable", stale).code());
    assertEquals(0, check("--consistency=strict-serializable", "--nil-reads=any", stale).code());
  }

  @Test
  void refuses_to_begin_lists_with_a_value() throws IOException {
    String lists = history("[\"append\",\"x\",1]", "[\"r\",\"x\",[1]]");

    TestCommandLine.Result result = check(SERIALIZABLE, "--initial=0", lists);

    assertEquals(2, result.code());
    assertTrue(result.out().contains("lists begin empty, not with 0"), result.out());
  }

  /** Transactions one after another, as a file. */
  private String history(String... transactions) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String steps : transactions) {
      for (String type : List.of("invoke", "ok")) {
        lines.add(
            "{\"process\":0,\"type\":\"%s\",\"f\":\"txn\",\"value\":[%s]}".formatted(type, steps));
      }
    }
    Path file = folder.resolve("history-" + lines.hashCode());
    return Files.write(file, lines).toString();
  }

  private static TestCommandLine.Result check(String... arguments) {
    List<String> all = new ArrayList<>(List.of("check"));
    all.addAll(List.of(arguments));
    return TestCommandLine.withoutDocker().run(all.toArray(String[]::new));
  }
}
