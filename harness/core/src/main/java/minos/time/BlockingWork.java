package minos.time;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Platform threads for work that blocks on a socket many times a second. Waking a virtual thread
 * involves three OS threads in turn, and takes twice the CPU time.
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
