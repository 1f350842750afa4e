package minos.store.driver;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import minos.cluster.Client.Completion;
import minos.cluster.UnreadableAnswerException;
import minos.history.Op;
import minos.store.request.StoreOperations;
import org.jspecify.annotations.Nullable;

/**
 * The stay of a client at one server. The first operation opens the connection, which is closed
 * when the client has left and its last operation has ended. Thread-safe.
 */
final class ServerSession {
  private final DriverSettings.Server server;
  private final StoreConnection.Opener opener;

  /** The client until it leaves, and each operation until it ends. */
  private final AtomicInteger users = new AtomicInteger(1);

  private @Nullable StoreConnection connection;

  /**
   * The outcome of an operation at this server.
   *
   * @param shouldLeave whether the connection is of no further use
   * @param redirect the address of the server that has the object, if this one named it
   */
  record Answer(Completion completion, boolean shouldLeave, Optional<String> redirect) {}

  ServerSession(DriverSettings.Server server, StoreConnection.Opener opener) {
    this.server = server;
    this.opener = opener;
  }

  /** Keeps the connection open until {@link #release} is called once more. */
  void retain() {
    users.incrementAndGet();
  }

  /** Closes the connection if this was its last user; may block. */
  void release() {
    if (users.decrementAndGet() == 0) {
      disconnect();
    }
  }

  /**
   * Performs an operation, and blocks until it has ended.
   *
   * @throws IllegalArgumentException if the protocol does not support it
   */
  Answer perform(Op op) {
    StoreConnection used;
    try {
      used = connection();
    } catch (Exception e) {
      // The operation was not sent.
      return new Answer(ended(Op.Type.FAIL, op, e), true, Optional.empty());
    }
    try {
      Completion done = new Completion(Op.Type.OK, used.perform(op), Map.of("node", server.node()));
      return new Answer(done, false, Optional.empty());
    } catch (DefiniteFailureException e) {
      return new Answer(ended(Op.Type.FAIL, op, e), e.mayWorkElsewhere(), e.address());
    } catch (IllegalArgumentException e) {
      throw e;
    } catch (Exception e) {
      Op.Type type = onlyReads(op) ? Op.Type.FAIL : Op.Type.INFO;
      return new Answer(ended(type, op, e), true, Optional.empty());
    }
  }

  static boolean onlyReads(Op op) {
    return switch (op.f()) {
      case "read", "get", "poll" -> true;
      case "txn" -> TransactionStep.of(op).stream().allMatch(TransactionStep::reads);
      default -> false;
    };
  }

  private Completion ended(Op.Type type, Op op, Exception why) {
    String words =
        why instanceof DefiniteFailureException || why instanceof UnreadableAnswerException
            ? String.valueOf(why.getMessage())
            : why.toString();
    String error = words.lines().findFirst().orElse("");
    Completion completion = StoreOperations.ended(type, op, error, server.node());
    return why instanceof UnreadableAnswerException
        ? UnreadableAnswerException.mark(completion)
        : completion;
  }

  private synchronized StoreConnection connection() throws Exception {
    if (connection == null) {
      connection = opener.open(server);
    }
    return connection;
  }

  private synchronized void disconnect() {
    if (connection != null) {
      try {
        connection.close();
      } catch (Exception e) {
        // It may be broken already.
      }
    }
  }
}
