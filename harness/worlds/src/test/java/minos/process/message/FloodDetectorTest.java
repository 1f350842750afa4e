package minos.process.message;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import minos.process.message.MessagingProgram.FloodDetector;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("What a program says")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FloodDetectorTest {
  private static final long SECOND = 1_000_000_000;
  private static final int MEGABYTE = 1 << 20;

  private long now;
  private final FloodDetector torrent = new FloodDetector(() -> now);

  @Test
  void is_too_much_once_it_has_not_paused_for_seconds() {
    for (int said = 0; said < 10; said++) {
      assertFalse(torrent.countAndDetectFlood(MEGABYTE));
    }
    now += 4 * SECOND;

    assertTrue(torrent.countAndDetectFlood(MEGABYTE));
  }

  @Test
  void is_never_too_much_if_there_are_pauses() {
    for (int said = 0; said < 10; said++) {
      assertFalse(torrent.countAndDetectFlood(3 * MEGABYTE));
      now += SECOND;
      torrent.endBurst();
    }
  }

  @Test
  void is_not_too_much_for_being_heard_late() {
    assertFalse(torrent.countAndDetectFlood(100));
    now += 60 * SECOND;

    assertFalse(torrent.countAndDetectFlood(100));
  }
}
