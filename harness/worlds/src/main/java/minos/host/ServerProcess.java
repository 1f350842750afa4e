package minos.host;

import java.util.OptionalLong;
import java.util.function.Consumer;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;

/**
 * The process of a server with its descendants. {@link HostNode} waits for these calls to take
 * effect.
 */
public interface ServerProcess {
  /** The signals that faults send. TERM goes only to the main process, which stops its children. */
  enum Signal {
    KILL,
    TERM,
    STOP,
    CONT,
    QUIT
  }

  /** Starts the stopped server with its previous address and data. */
  void start() throws FaultNotInjected;

  /** Sends a signal; does nothing if the server is down. */
  void signal(Signal signal) throws FaultNotInjected;

  /** The state according to the operating system; never LOST. */
  Node.State state() throws FaultNotInjected;

  /** Whether the server has fully exited, so that it can be started again. */
  default boolean hasEnded() throws FaultNotInjected {
    return state().isGone();
  }

  /** How it ended: {@code exited with code 1}. */
  String exitDescription();

  /** The exit time, by {@link minos.time.RealTime#systemNanos}; empty if unknown. */
  default OptionalLong exitNanos() {
    return OptionalLong.empty();
  }

  /** Whether it has ended with the exit code 0. */
  default boolean exitedCleanly() {
    return false;
  }

  /** See {@link Node#program()}. */
  String program() throws FaultNotInjected;

  /** See {@link Node#followOutput}. */
  void followOutput(Consumer<String> listener);

  /** The end of its output, long enough for the stacks of all threads. */
  String recentOutput();

  /** See {@link Node#lastWords()}. */
  String lastWords();
}
