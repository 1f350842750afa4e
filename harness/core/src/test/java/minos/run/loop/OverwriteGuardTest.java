package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The guard against overwriting evidence")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OverwriteGuardTest {
  private static final long SECOND = 1_000_000_000;

  private final OverwriteGuard guard = new OverwriteGuard(/* limitNanos= */ SECOND);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void reads_a_write_that_met_a_disk_error_before_and_after_the_restart(boolean isAnsweredFirst) {
    guard.onSuccess(op("read a", 0));
    if (isAnsweredFirst) {
      guard.onUnknownWrite(op("write b", 5), 5 * SECOND);
      guard.onDiskError(5 * SECOND);
    } else {
      guard.onDiskError(5 * SECOND);
      guard.onUnknownWrite(op("write b", 5), 6 * SECOND);
    }
    assertEquals(
        List.of("read b", "read a", "write a", "read b"),
        sent(6, "read a", "read a", "write a", "write b"));

    guard.onSuccess(op("read b", 6));
    guard.onHealStart();
    guard.onHealEnd(7 * SECOND);
    assertEquals(List.of("read b"), sent(7, "write b"));

    guard.onSuccess(op("read b", 7));
    assertEquals(List.of("write b"), sent(7, "write b"));
  }

  @Test
  void ignores_a_timeout_long_before_the_error() {
    guard.onSuccess(op("read a", 0));
    guard.onUnknownWrite(op("write b", 1), SECOND);
    guard.onDiskError(5 * SECOND);

    assertEquals(List.of("read a", "write b"), sent(5, "read a", "write b"));
  }

  private List<String> sent(long second, String... operations) {
    return Stream.of(operations)
        .map(it -> guard.rewrite(invocation(it), second * SECOND))
        .map(it -> it.f() + " " + it.key())
        .toList();
  }

  private static Invocation invocation(String text) {
    String[] words = text.split(" ", -1);
    return new Invocation(words[0], words[1], /* value= */ null);
  }

  private static Op op(String text, long second) {
    return invocation(text).op(/* index= */ 0, second * SECOND, /* process= */ 0);
  }
}
