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

/** Starts the operations of a script, each at its time, or as soon as its client is free. */
final class ScriptedOperationStarter implements OperationStarter {
  private final List<Op> script;
  private final LogicalProcesses processes;
  private final Time time;
  private final HistoryRecorder recorder;
  private final List<Deque<Op>> due = new ArrayList<>();
  private final List<Time.Timer> timers = new ArrayList<>();
  private int left;

  /** The number of operations whose time has come. */
  private int passed;

  private long shiftNanos;

  ScriptedOperationStarter(
      List<Op> script, LogicalProcesses processes, Time time, HistoryRecorder recorder) {
    this.script = script;
    this.processes = processes;
    this.time = time;
    this.recorder = recorder;
    for (int place = 0; place < processes.places(); place++) {
      due.add(new ArrayDeque<>());
    }
  }

  @Override
  public void start() {
    left = script.size();
    processes.onFree(this::beginDue);
    setTimers();
  }

  @Override
  public void shift(long nanos) {
    if (nanos != shiftNanos) {
      shiftNanos = nanos;
      setTimers();
    }
  }

  private void setTimers() {
    timers.forEach(Time.Timer::cancel);
    timers.clear();
    for (Op op : script.subList(passed, script.size())) {
      timers.add(
          time.after(Math.max(0, op.time() + shiftNanos - recorder.nanos()), () -> isDue(op)));
    }
  }

  @Override
  public Generator stop() {
    left = 0;
    return Generators.nothing();
  }

  @Override
  public boolean isEmpty() {
    return left == 0;
  }

  private void isDue(Op op) {
    passed++;
    due.get(op.process()).add(op);
    beginDue();
  }

  private void beginDue() {
    for (int place = 0; place < due.size() && left > 0; place++) {
      if (!due.get(place).isEmpty() && processes.isFree(place)) {
        left--;
        Op op = due.get(place).remove();
        processes.begin(place, OpScript.invocation(op), completion -> {});
      }
    }
  }
}
