package minos.store.http;

import java.time.Duration;
import java.util.Optional;

/**
 * How all clients of Minos connect to a store.
 *
 * @param timeout for an answer; empty for the usual one of each client
 */
public record ConnectionSettings(Optional<Duration> timeout, Optional<TlsSettings> tls) {
  public static final ConnectionSettings USUAL =
      new ConnectionSettings(Optional.empty(), Optional.empty());
}
