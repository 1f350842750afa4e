package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("minos bench shrink")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BenchShrinkTest {

  @Test
  @Tag("nightly")
  void looks_for_a_flaw_that_clients_do_not_notice_in_all_workloads_that_the_store_serves() {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out, true);

    int code =
        Main.fullCommandLine(
                new Console(writer, writer, false, false, 120), InstalledExtensions.fromClassPath())
            .execute("bench", "shrink", "--flaw", "CL12", "--seeds", "1", "--budget", "1s");

    assertEquals(ExitCode.UNKNOWN, code, out::toString);
    assertTrue(out.toString().strip().endsWith("no run failed"), out::toString);
  }
}
