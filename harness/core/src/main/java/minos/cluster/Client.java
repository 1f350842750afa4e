package minos.cluster;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * A client of the system under test; performs the operations of one process of the run. Used on the
 * run's event loop, which it must not block.
 */
public interface Client extends AutoCloseable {
  /**
   * An invocation's field: the name of the node that the client should use from now on. Always
   * present if {@link SystemUnderTest#clientsSwitchNodes()}. Clients that cannot choose their node
   * ignore it.
   */
  String CONTINUE_AT = "continue-at";

  /**
   * The field that marks a ballast operation (background load outside the history). The value of
   * such an operation may be a long string.
   */
  String BALLAST = "ballast";

  /** The operation that asks a node for its own state; see {@link StateRequest}. */
  String STATE = "minos-state";

  /**
   * Starts an operation and returns at once; only one is pending at a time.
   *
   * @param done called exactly once, on the event loop
   * @throws IllegalArgumentException if the operation or argument is unsupported: a workload bug,
   *     which ends the run. After any other exception the operation's outcome is unknown
   */
  void invoke(Op invocation, Consumer<Completion> done);

  /**
   * Warms up a slow-starting client before the run's clock starts. By default, a client is ready at
   * once.
   *
   * @param read an operation that has no effect on an empty store
   * @param ready called once, on the event loop
   */
  default void prepare(Op read, Runnable ready) {
    ready.run();
  }

  @Override
  void close();

  /**
   * The index of the node named in {@link #CONTINUE_AT}.
   *
   * @param nodes the node names
   * @param current the index to return if the operation names no known node
   */
  static int position(Op invocation, List<String> nodes, int current) {
    Object nodeName = invocation.extra().get(CONTINUE_AT);
    int position = nodeName == null ? -1 : nodes.indexOf(nodeName);
    return position < 0 ? current : position;
  }

  /**
   * The outcome of an operation. After a timeout or a broken connection, an operation that may have
   * written is INFO, never FAIL; a read may be FAIL.
   *
   * @param type OK, FAIL or INFO
   * @param extra further fields, such as error and node
   */
  record Completion(Op.Type type, @Nullable Object value, Map<String, Object> extra) {}
}
