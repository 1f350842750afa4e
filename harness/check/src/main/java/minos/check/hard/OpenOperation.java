package minos.check.hard;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An operation of a simulated history that has begun but not ended. */
public final class OpenOperation {
  /** The simulated client; as in Jepsen, it gets a new process number after a crash. */
  final int worker;

  public final int process;

  /** Whether its outcome will be unknown. */
  public final boolean crashes;

  /** The index of the event at which the operation was invoked. */
  final long invokedAt;

  public String f = "";
  public @Nullable Object argument;
  public @Nullable Object result;
  public boolean failed;

  /** Further fields of its events. */
  public Map<String, Object> extra = Map.of();

  /** A number that the object saves at the invocation, mainly to choose a provably wrong result. */
  public long savedAtInvocation;

  OpenOperation(int worker, int process, boolean crashes, long invokedAt) {
    this.worker = worker;
    this.process = process;
    this.crashes = crashes;
    this.invokedAt = invokedAt;
  }
}
