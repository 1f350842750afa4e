package minos.time;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Threads for work that waits for a socket many times a second. Waking a virtual thread takes three
 * threads of the system in turn, and twice the processor time.
 */
public final class BlockingWork {
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform()
              .daemon()
              .name("blocking work")
              .inheritInheritableThreadLocals(false)
              .factory());

  private BlockingWork() {}

  public static void start(Runnable work) {
    THREADS.execute(work);
  }
}
