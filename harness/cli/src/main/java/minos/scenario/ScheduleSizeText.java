package minos.scenario;

import java.util.ArrayList;
import java.util.List;
import minos.shrink.RunSchedule;
import minos.time.Durations;

/** Formats the size of a schedule: {@code 3 operations, 1 fault, 3 nodes, 2 clients, 1.20 s}. */
public final class ScheduleSizeText {
  private ScheduleSizeText() {}

  public static String of(RunSchedule schedule) {
    List<String> parts = new ArrayList<>();
    boolean hasFixedOperations = schedule.generatedLoadDuration().isEmpty();
    if (hasFixedOperations) {
      parts.add(pluralize(schedule.operationCount(), "operation"));
    }
    parts.add(pluralize(schedule.faults().size(), "fault"));
    schedule
        .messageFaults()
        .ifPresent(faults -> parts.add(pluralize(faults.size(), "message") + " lost or late"));
    parts.add(pluralize(schedule.nodeCount(), "node"));
    if (hasFixedOperations) {
      parts.add(pluralize(schedule.activeClients().size(), "client"));
    }
    String length = Durations.readable(schedule.endNanos());
    parts.add(
        schedule
            .generatedLoadDuration()
            .map(Durations::label)
            .map(load ->
                schedule.faults().isEmpty()
                    ? "a load of " + load
                    : "a round of %s, repeated for %s".formatted(length, load))
            .orElse(length));
    return String.join(", ", parts);
  }

  public static String pluralize(int number, String noun) {
    return "%,d %s%s".formatted(number, noun, number == 1 ? "" : "s");
  }
}
