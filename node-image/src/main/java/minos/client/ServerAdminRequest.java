package minos.client;

/**
 * An admin request that one server handles locally, without a leader or quorum. Only one may be in
 * flight per connection.
 */
public sealed interface ServerAdminRequest {
  /** The current state of the server; answered by {@link ServerAdminResponse.ServerStatus}. */
  record Status() implements ServerAdminRequest {}

  /**
   * Requests log entries, committed or not; answered by {@link ServerAdminResponse.LogEntries}.
   *
   * @param from the first index; raised to the log's first index if compacted
   * @param max the maximum count; fewer are returned if entries are large
   */
  record Entries(long from, int max) implements ServerAdminRequest {}

  /**
   * Isolates the server from all others, as a network partition would; clients still reach it.
   * Answered by {@link ServerAdminResponse.Done}.
   */
  record Detach() implements ServerAdminRequest {}

  /** Ends the isolation; answered by {@link ServerAdminResponse.Done}. */
  record Attach() implements ServerAdminRequest {}
}
