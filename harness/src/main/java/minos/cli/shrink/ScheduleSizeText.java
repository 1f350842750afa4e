package minos.cli.shrink;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import minos.shrink.RunSchedule;
import minos.time.Durations;

/** Formats the size of a schedule: {@code 3 operations, 1 fault, 3 nodes, 2 clients, 1.20 s}. */
final class ScheduleSizeText {
  private ScheduleSizeText() {}

  static String of(RunSchedule schedule) {
    List<String> all = new ArrayList<>();
    if (schedule.load().isEmpty()) {
      all.add(count(schedule.operations(), "operation"));
    }
    all.add(count(schedule.faults().size(), "fault"));
    schedule
        .mishaps()
        .ifPresent(mishaps -> all.add(count(mishaps.size(), "message") + " lost or late"));
    all.add(count(schedule.nodes(), "node"));
    if (schedule.load().isEmpty()) {
      all.add(count(schedule.activeClients().size(), "client"));
    }
    all.add(Durations.readable(schedule.end()));
    schedule.load().ifPresent(load -> all.add("repeated for " + Durations.label(load)));
    return String.join(", ", all);
  }

  /** Returns the sentence in reports that names the run from which this smaller one was shrunk. */
  static String shrunkFrom(Path original, RunSchedule schedule) {
    return "Shrunk from %s (%s).".formatted(original, of(schedule));
  }

  static String count(int number, String what) {
    return "%,d %s%s".formatted(number, what, number == 1 ? "" : "s");
  }
}
