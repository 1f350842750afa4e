package minos.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import minos.check.Validity;
import minos.history.History;
import org.junit.jupiter.api.Test;

class HistoryCheckTest {
  private static TimedCall readAndWrite(int client, String read, String written) {
    List<?> steps = List.of(Arrays.asList("r", read, null), List.of("w", written, 1));
    return TimedCall.ok(client, "txn", steps, steps, 0, 10);
  }

  @Test
  void tells_isolation_levels_apart_by_a_write_skew() {
    History skew = Histories.of(List.of(readAndWrite(0, "x", "y"), readAndWrite(1, "y", "x")));

    assertEquals(
        Validity.VALID, HistoryCheck.ofIsolation("snapshot-isolation", skew).verdict().validity());
    assertEquals(2, HistoryCheck.ofIsolation("serializable", skew).contradiction().size());
    assertThrows(IllegalArgumentException.class, () -> HistoryCheck.ofIsolation("serial", skew));
  }
}
