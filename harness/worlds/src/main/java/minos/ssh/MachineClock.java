package minos.ssh;

import java.util.Optional;
import minos.cluster.ClockSetting;
import minos.cluster.Evidence;
import minos.cluster.FaultDisproven;
import minos.cluster.FaultNotInjected;
import minos.cluster.NodeClock;
import minos.host.clock.PeriodicShift;
import minos.host.remote.RemoteHost;

/** Sets a machine's wall clock, and suspends time synchronization during the fault. */
final class MachineClock implements NodeClock {
  private static final long TOLERANCE_MILLIS = 100;

  private final RemoteHost host;

  /** How far the clock was ahead of Minos's own clock before any fault. */
  private final long baselineOffsetMillis;

  private Optional<PeriodicShift> strobe = Optional.empty();

  /** The active jump's offset, or 0. */
  private long jumpMillis;

  MachineClock(RemoteHost host) throws FaultNotInjected {
    this.host = host;
    this.baselineOffsetMillis = host.clockOffsetMillis();
  }

  @Override
  public synchronized Evidence set(ClockSetting setting) throws FaultNotInjected {
    strobe.ifPresent(PeriodicShift::stop);
    strobe = Optional.empty();
    verifyAndForgetJump();
    return switch (setting) {
      case ClockSetting.Right() -> { // back to the correct time
        host.runNodeScriptFunction("restore_clock");
        yield Evidence.of(verifyOffset(0));
      }
      case ClockSetting.Jump(long millis) -> {
        setOffset(millis);
        String observation = verifyOffset(millis);
        jumpMillis = millis;
        yield Evidence.of(observation);
      }
      case ClockSetting.Strobe(long millis, long periodMillis) -> {
        setOffset(millis);
        String observation = verifyOffset(millis);
        strobe =
            Optional.of(
                new PeriodicShift(
                    periodMillis,
                    /* firstOffsetMillis= */ 0,
                    /* secondOffsetMillis= */ millis,
                    this::setOffset));
        yield Evidence.of(
            "%s, and back to the right time, every %d ms".formatted(observation, periodMillis));
      }
      case ClockSetting.Rate any ->
          throw new FaultNotInjected(host.name() + ": the rate of its clocks cannot be changed");
    };
  }

  /**
   * Checks that the jump still holds. VM guest tools or unknown daemons may reset the clock at any
   * time.
   */
  private void verifyAndForgetJump() throws FaultNotInjected {
    long expected = jumpMillis;
    jumpMillis = 0;
    if (expected == 0 || hasRebooted()) {
      return;
    }
    long offset = offsetMillis();
    long toleranceMillis = Math.max(TOLERANCE_MILLIS, Math.abs(expected) / 2);
    if (Math.abs(offset - expected) > toleranceMillis) {
      host.runNodeScriptFunction("restore_clock");
      throw new FaultDisproven(
          "%s: another program changed the clock offset from %+d ms to %+d ms during the fault; stop what sets the time there, such as the guest tools of a virtual machine"
              .formatted(host.name(), expected, offset));
    }
  }

  /**
   * Whether a reboot has reset the clock. A clock fault creates the file {@code boot-time}, and a
   * reboot removes it.
   */
  private boolean hasRebooted() throws FaultNotInjected {
    return !host.run("test -e " + host.folder() + "/boot-time").succeeded();
  }

  private void setOffset(long millis) throws FaultNotInjected {
    host.runNodeScriptFunction("clock " + millis);
  }

  private String verifyOffset(long millis) throws FaultNotInjected {
    long offset = offsetMillis();
    if (Math.abs(offset - millis) > TOLERANCE_MILLIS) {
      throw new FaultNotInjected(
          "%s has a clock offset of %+d ms, not %+d ms".formatted(host.name(), offset, millis));
    }
    return "%s: wall clock %+d ms, as read on the machine".formatted(host.name(), offset);
  }

  @Override
  public long offsetMillis() throws FaultNotInjected {
    return host.clockOffsetMillis() - baselineOffsetMillis;
  }
}
