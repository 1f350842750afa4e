package minos.run.loop;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import minos.generate.Generator;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.OpScript;
import minos.time.Time;

/**
 * Starts each scripted operation at its time, or as soon as its client is idle. A slot is a
 * client's index, which the script gives as the op's process.
 */
final class ScriptedOperationStarter implements OperationStarter {
  private final List<Op> script;
  private final LogicalProcesses processes;
  private final Time time;
  private final HistoryRecorder recorder;
  private final List<Deque<Op>> dueBySlot = new ArrayList<>();
  private final List<Time.Timer> timers = new ArrayList<>();
  private int unstartedCount;

  /** The number of operations that have become due. */
  private int dueCount;

  /** Added to the script's times, to keep the operations aligned with their faults. */
  private long shiftNanos;

  ScriptedOperationStarter(
      List<Op> script, LogicalProcesses processes, Time time, HistoryRecorder recorder) {
    this.script = script;
    this.processes = processes;
    this.time = time;
    this.recorder = recorder;
    for (int slot = 0; slot < processes.slotCount(); slot++) {
      dueBySlot.add(new ArrayDeque<>());
    }
  }

  @Override
  public void start() {
    unstartedCount = script.size();
    processes.onIdle(this::beginDueOperations);
    setTimers();
  }

  @Override
  public void shiftScriptBy(long nanos) {
    if (nanos != shiftNanos) {
      shiftNanos = nanos;
      setTimers();
    }
  }

  private void setTimers() {
    timers.forEach(Time.Timer::cancel);
    timers.clear();
    for (Op op : script.subList(dueCount, script.size())) {
      timers.add(
          time.after(
              Math.max(0, op.time() + shiftNanos - recorder.nanosSinceStart()), () -> onDue(op)));
    }
  }

  @Override
  public Generator stop() {
    unstartedCount = 0; // timers still fire, but begin nothing
    return Generators.nothing();
  }

  @Override
  public boolean isExhausted() {
    return unstartedCount == 0;
  }

  private void onDue(Op op) {
    dueCount++;
    dueBySlot.get(op.process()).add(op);
    beginDueOperations();
  }

  private void beginDueOperations() {
    for (int slot = 0; slot < dueBySlot.size() && unstartedCount > 0; slot++) {
      if (!dueBySlot.get(slot).isEmpty() && processes.isIdle(slot)) {
        unstartedCount--;
        Op op = dueBySlot.get(slot).remove();
        processes.begin(slot, OpScript.invocation(op), completion -> {});
      }
    }
  }
}
