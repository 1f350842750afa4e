package minos.time;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** Measures CPU time, which is independent of other load on the machine. */
public final class CpuTime {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private CpuTime() {}

  /** CPU time of the calling thread; only differences are meaningful. */
  public static long nanos() {
    return THREADS.isCurrentThreadCpuTimeSupported()
        ? THREADS.getCurrentThreadCpuTime()
        : System.nanoTime();
  }
}
