package minos.outcome.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The cause in a server's last output")
class LastOutputTest {
  private static final String EXIT = "exited with code 1";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ERROR bad index in log; INFO served; ERROR bad checksum in log | index checksum",
        "ERROR bad index in log; INFO served; INFO served; ERROR bad checksum in log | checksum",
        "10:00:01 ERROR bad index in log; 10:00:02 ERROR bad checksum in log | index checksum",
        "10:00:01 ERROR bad index in log; 10:00:03 ERROR bad checksum in log | checksum",
        "10:00:01 FATAL: bad index in log; 10:00:01 PANIC: bad checksum in log | checksum",
        "10:00:01 FATAL: bad index in log; 10:00:01 FATAL: bad checksum in log | index",
        "ERROR bad index in log; FATAL bad checksum in log | checksum",
        "ERROR bad index in log; FATAL exiting | index",
        "FATAL exiting; FATAL bad checksum in log | checksum",
        "FATAL bad index in log; INFO served; INFO served; ERROR bad checksum in log | checksum",
        "bad index in log; ----- | index",
      })
  void is_made_of_the_errors_that_lead_up_to_the_exit(String lines, String named) {
    assertEquals(named, namedErrors(EXIT, lines));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SIGABRT | ERROR bad index in log | index",
        "SIGABRT | ERROR bad index in log; INFO served | ''",
        "SIGSEGV | ERROR bad index in log | ''",
        "SIGSEGV | FATAL bad index in log; INFO served | index",
      })
  void is_an_ordinary_error_before_a_signal_only_if_the_server_aborts_at_once(
      String signal, String lines, String named) {
    assertEquals(named, namedErrors(signal, lines));
  }

  @ParameterizedTest
  @CsvSource({"30, index", "31, ''"})
  void is_no_error_that_the_server_has_survived(int laterLines, String named) {
    assertEquals(
        named, namedErrors(EXIT, "ERROR bad index in log" + "; INFO served".repeat(laterLines)));
  }

  @Test
  void takes_the_stack_of_the_core_dump_if_the_output_has_none() {
    String core = "#0  0x000055d0 in apply (entry=0x0) at kv.c:12\n";

    assertEquals(List.of("apply"), new LastOutput("SIGSEGV", "").report(core).signature().frames());
  }

  private static String namedErrors(String status, String lines) {
    String reason =
        new LastOutput(status, lines.replace("; ", "\n")).report("").signature().reason();
    return Stream.of("index", "checksum").filter(reason::contains).collect(Collectors.joining(" "));
  }
}
