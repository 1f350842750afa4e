package minos.store.http;

import java.time.Duration;
import java.util.Optional;

/**
 * How all built-in clients connect to a store.
 *
 * @param timeout how long to wait for an answer; empty for each client's default
 */
public record ConnectionSettings(Optional<Duration> timeout, Optional<TlsSettings> tls) {
  public static final ConnectionSettings DEFAULT =
      new ConnectionSettings(Optional.empty(), Optional.empty());
}
