package minos.cluster;

/** How the clocks of a node deviate from the true time. */
public sealed interface ClockSetting {
  /** Both clocks show the true time. */
  record Right() implements ClockSetting {}

  /** The wall clock is wrong by this offset from now on; the monotonic clock is right. */
  record Jump(long millis) implements ClockSetting {}

  /** The wall clock alternates between the true time and this offset. */
  record Strobe(long millis, long periodMillis) implements ClockSetting {}

  /**
   * Both clocks and all timers run faster or slower.
   *
   * @param factor more than 0; 2 is twice as fast
   */
  record Rate(double factor) implements ClockSetting {}
}
