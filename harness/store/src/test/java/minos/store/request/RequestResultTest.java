package minos.store.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The answer of a command, in words")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RequestResultTest {
  @Test
  void has_the_line_that_names_the_error() {
    String traceback =
        "Traceback (most recent call last):\n  File \"ctl.py\"\nOSError: no leader\n";

    assertEquals(
        "answered 1: OSError: no leader", new RequestResult.Answer(1, "", traceback).describe());
    assertEquals(
        "answered 2: no such member usage: ctl",
        new RequestResult.Answer(2, "", "no such member\nusage: ctl").describe());
  }

  @Test
  void has_all_lines_up_to_a_limit() {
    assertEquals(
        "answered 0: { \"notLeader\": true }",
        new RequestResult.Answer(0, "{\n  \"notLeader\": true\n}\n", "").describe());
    assertEquals(
        "answered 0: " + "x".repeat(300) + "... (9000 characters)",
        new RequestResult.Answer(0, "x".repeat(9_000), "").describe());
  }
}
