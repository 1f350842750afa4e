package minos.process;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;

/** A program that a node has launched, and that must become ready within a timeout. */
record PendingStart(ProcessNode node, RunningProgram program, Duration timeout)
    implements Node.Restart {
  @Override
  public void await() throws FaultNotInjected {
    try {
      if (!program.ready().get(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new FaultNotInjected(
            node.name() + " ended before it was ready: it " + node.statusAndLastOutputOf(program));
      }
    } catch (TimeoutException e) {
      throw new FaultNotInjected(node.whyNotReady(timeout.toSeconds() + " s after the start"), e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FaultNotInjected("interrupted", e);
    }
  }
}
