package minos.time;

import java.time.Instant;

/** The date and time of day: for folder names and reports, never for measuring. */
@FunctionalInterface
public interface WallClock {
  Instant now();

  /** The clock of this machine. */
  static WallClock system() {
    return Instant::now;
  }
}
