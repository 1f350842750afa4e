package minos.docker.engine;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Optional;

/** A frame of a container's log, such as {@code 2026-01-31T12:00:00.123456789Z listening}. */
final class TimedFrame {
  private final Optional<Instant> receivedAt;
  private final byte[] output;

  TimedFrame(byte[] payload) {
    int spaceIndex = 0;
    while (spaceIndex < payload.length && payload[spaceIndex] != ' ') {
      spaceIndex++;
    }
    receivedAt = parseTime(new String(payload, 0, spaceIndex, StandardCharsets.US_ASCII));
    int outputStart = receivedAt.isPresent() ? Math.min(spaceIndex + 1, payload.length) : 0;
    output = Arrays.copyOfRange(payload, outputStart, payload.length);
  }

  private static Optional<Instant> parseTime(String firstWord) {
    try {
      return Optional.of(Instant.parse(firstWord));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** When the engine received the output; empty if the frame has no timestamp. */
  Optional<Instant> receivedAt() {
    return receivedAt;
  }

  byte[] output() {
    return output;
  }
}
