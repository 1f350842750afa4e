package minos.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minos.history.History;
import minos.history.Op;

/** Histories for schedules that never ran. */
final class ScheduleHistories {
  private ScheduleHistories() {}

  /** Each operation succeeds after a millisecond. */
  static History allSucceeding(RunSchedule schedule) {
    List<Op> ops = new ArrayList<>();
    for (Op op : schedule.ops()) {
      ops.add(line(ops.size(), op, op.time(), Op.Type.INVOKE));
      ops.add(line(ops.size(), op, op.time() + 1_000_000, Op.Type.OK));
    }
    return new History(ops);
  }

  private static Op line(int index, Op op, long time, Op.Type type) {
    return new Op(index, time, op.process(), type, op.f(), op.key(), op.value(), Map.of());
  }
}
