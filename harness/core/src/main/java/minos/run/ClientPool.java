package minos.run;

import java.util.function.Consumer;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import org.jspecify.annotations.Nullable;

/** Clients that perform one operation at a time each. Used on the run's event loop. */
public interface ClientPool {
  /** The process of the next free client, or null if none is free. */
  @Nullable Integer nextFree();

  /** Starts an operation on the next free client. */
  void begin(Invocation invocation, Consumer<Completion> onCompletion);

  /** Sets the task that runs whenever a client becomes free. */
  void onFree(Runnable task);

  /** The number of operations that have not ended yet. */
  int pendingCount();
}
