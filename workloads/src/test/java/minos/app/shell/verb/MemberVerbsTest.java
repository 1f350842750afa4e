package minos.app.shell.verb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import minos.client.CallOutcome;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A leadership transfer in the shell")
class MemberVerbsTest {
  private static final CallOutcome REJECTED = new CallOutcome.Rejected("n3 is the leader, not n1");
  private static final CallOutcome INTERRUPTED = new CallOutcome.Indeterminate("interrupted");
  private static final Duration ELECTION = Duration.ofMillis(500);

  private int attempts;

  @Test
  void is_repeated_only_while_it_is_rejected() {
    assertEquals(INTERRUPTED, transfer(ELECTION, REJECTED, REJECTED, INTERRUPTED));
    assertEquals(3, attempts);
  }

  @Test
  void fails_after_five_attempts() {
    assertEquals(REJECTED, transfer(ELECTION, REJECTED));
    assertEquals(5, attempts);
  }

  @Test
  void is_not_repeated_after_a_call_that_timed_out() {
    assertEquals(REJECTED, transfer(Duration.ofSeconds(10), REJECTED));
    assertEquals(1, attempts);
  }

  /** Each attempt gets the next outcome; the last one repeats. */
  private CallOutcome transfer(Duration timePerAttempt, CallOutcome... outcomes) {
    return MemberVerbs.retryTransfer(
        () -> outcomes[Math.min(attempts++, outcomes.length - 1)],
        () -> attempts * timePerAttempt.toNanos());
  }
}
