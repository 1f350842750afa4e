package minos.host.net;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import minos.cluster.FaultNotInjected;
import minos.cluster.Grudge;

/** Heals and restores a partition periodically, on a thread of its own, until it is closed. */
final class FlappingPartition implements AutoCloseable {
  /** Activates or deactivates the partition. */
  interface Switch {
    void setActive(boolean isActive) throws FaultNotInjected;
  }

  private final ScheduledExecutorService scheduler =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private final Future<?> toggleTask;
  private final Switch ruleSwitch;
  private final List<String> failures = new ArrayList<>();
  private boolean isActive = true;
  private int healCount;

  FlappingPartition(Switch ruleSwitch) {
    this.ruleSwitch = ruleSwitch;
    toggleTask =
        scheduler.scheduleAtFixedRate(
            this::toggle, Grudge.FLAP_NANOS, Grudge.FLAP_NANOS, TimeUnit.NANOSECONDS);
  }

  private synchronized void toggle() {
    try {
      ruleSwitch.setActive(!isActive);
      isActive = !isActive;
      if (!isActive) {
        healCount++;
      }
    } catch (FaultNotInjected e) {
      failures.add(String.valueOf(e.getMessage()));
    }
  }

  /** Evidence lines: the number of flaps, and the first error, if any. */
  synchronized List<String> evidenceLines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "healed and restored %d times, each for %d ms"
            .formatted(healCount, TimeUnit.NANOSECONDS.toMillis(Grudge.FLAP_NANOS)));
    if (!failures.isEmpty()) {
      lines.add(failures.size() + " changes failed: " + failures.getFirst());
    }
    return lines;
  }

  /** Stops changing the partition, and waits for a change in progress. */
  @Override
  public void close() {
    toggleTask.cancel(/* mayInterruptIfRunning= */ false);
    scheduler.close();
  }
}
