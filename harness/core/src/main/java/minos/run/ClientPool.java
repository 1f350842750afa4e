package minos.run;

import java.util.function.Consumer;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import org.jspecify.annotations.Nullable;

/** A pool of clients, each with at most one pending operation. Used on the run's event loop. */
public interface ClientPool {
  /** The process of the next idle client; null if all are busy. */
  @Nullable Integer nextIdleProcess();

  /** Starts an operation on the next idle client. */
  void begin(Invocation invocation, Consumer<Completion> onCompletion);

  /** Sets the task that runs whenever a client becomes idle. */
  void onIdle(Runnable task);

  /** The number of operations that have not ended yet. */
  int pendingCount();
}
