package minos.run;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import minos.cluster.Capability;

/**
 * Remembers that the clocks of a store's servers cannot be changed. It takes seconds to learn that
 * a server never reads its clock, which the later runs of a suite can save. Thread-safe.
 */
public final class ClockMemory {
  /** In a single run, a busy machine may have held up the server. */
  private static final int FAILED_TESTS_MIN = 2;

  private final Map<Capability, String> reasons = new EnumMap<>(Capability.class);
  private int failedTests;
  private boolean hasPassedTest;

  /**
   * Notes the start of a cluster.
   *
   * @param needs what the cluster was to prepare
   * @param lacks what it turned out to lack, each with the reason
   */
  public synchronized void addStart(Set<Capability> needs, Map<Capability, String> lacks) {
    if (!needs.contains(Capability.CLOCK_WALL)) {
      return;
    }
    if (!lacks.containsKey(Capability.CLOCK_WALL)) {
      hasPassedTest = true;
      return;
    }
    failedTests++;
    reasons.putAll(lacks);
    reasons.keySet().retainAll(Set.of(Capability.CLOCK_WALL, Capability.CLOCK_RATE));
  }

  /** What needs no further test, each with the reason. */
  public synchronized Map<Capability, String> knownLacks() {
    return failedTests >= FAILED_TESTS_MIN && !hasPassedTest ? Map.copyOf(reasons) : Map.of();
  }
}
