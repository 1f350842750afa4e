package minos.store.driver;

import java.io.IOException;
import java.sql.SQLException;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one client to one server. Its methods block. Several threads may perform
 * operations at the same time.
 *
 * <p>It must never retry: the history would not show the retry, and a correct store would look
 * wrong.
 */
public interface StoreConnection extends AutoCloseable {
  /** Opens a connection to one of the servers. */
  interface Opener {
    StoreConnection open(DriverSettings.Server server) throws Exception;
  }

  /**
   * Performs an operation.
   *
   * @return the value for the history
   * @throws DefiniteFailureException if the operation certainly did not take effect, and never will
   * @throws IllegalArgumentException if the protocol does not support the operation
   * @throws Exception in any other case; the operation may take effect, and the connection is
   *     unusable
   */
  @Nullable Object perform(Op op) throws Exception;

  /** Removes all keys or tables that start with the run's prefix. The prefix must not be empty. */
  default void removeAllWithRunPrefix() throws Exception {
    throw new UnsupportedOperationException("this client cannot list its keys");
  }

  @Override
  void close() throws IOException, SQLException;
}
