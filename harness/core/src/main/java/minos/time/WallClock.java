package minos.time;

import java.time.Instant;

/** The date and time of day: for folder names and reports, never for measuring. */
public final class WallClock {
  private WallClock() {}

  public static Instant now() {
    return Instant.now();
  }
}
