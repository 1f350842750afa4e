package minos.history.read.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Sessions without times")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SessionHistoryBuilderTest {
  private final SessionHistoryBuilder sessions = new SessionHistoryBuilder();

  @Test
  void become_a_history_of_all_their_transactions() {
    sessions.add(7, List.of(), true);
    sessions.add(7, List.of(), Op.Type.INFO);
    sessions.add(8, List.of(), false);

    assertEquals(3, sessions.build().builder().columns().size());
  }

  /** No transaction may be missing from the history without a word. */
  @Test
  void end_with_a_transaction_of_unknown_outcome() {
    sessions.add(7, List.of(), Op.Type.INFO);
    sessions.add(7, List.of(), true);

    assertThrows(IllegalStateException.class, sessions::build);
  }
}
